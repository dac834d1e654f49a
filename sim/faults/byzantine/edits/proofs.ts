/** Builds false certificates from the true votes of one run. All messages here are flat. */
import { contentHash, isEqual, type Signature } from '../../../engine/index.ts';
import type { Forger } from '../forger.ts';
import { signatureOf, type Part } from '../parts.ts';
import { isSignature, kindOf, ownName } from '../structure.ts';
import { positionsOf } from './borrow.ts';
import { certificatesIn, claimIn, isContent, itemsAt, OF_PROPOSAL } from './certificates.ts';
import { withCertificate, withProposal, type Certificate } from './certificates.ts';
import { hasEvidence } from './claims.ts';
import { without } from './omissions.ts';
import { signedAs, withSignature } from './rewrite.ts';
import { damaged } from './values.ts';

/** A claim begins as one of this many latest groups of equal votes. */
const RECENT = [2, 4, 4, 12];
/** Or it is another value that a quorum has voted for in some view, and that may break a lock. */
const RIVAL_PERCENT = 50;
/** Only a claim for a late view outranks a lock. */
const VIEWS = ['own', 'own', 'latest', 'latest', 'latest', 'next'] as const;
/** A false claim for the same value seldom does harm, and a run may have had no other. */
const NEW_VALUE_PERCENT = { same: 70, other: 20 };
/** The groups of true votes that differ from the claim in one field, or in their type. */
const MOST_MISQUOTED = 3;

/** The votes of one kind that say the same. */
interface Votes {
  readonly kind: string;
  readonly claim: Part;
  /** As items of the certificate, by signer. Those of the attacker are left out. */
  readonly items: Map<string, Part>;
  /** The items with which a true message has proved the claim. */
  proof?: readonly Part[];
}

export interface Proof {
  readonly claim: Part;
  readonly items: readonly Part[];
  /** The claim has a block of another run. */
  readonly isBorrowed?: boolean;
}

/** The message with a claim that has no quorum, and one false proof of it. */
export function falseProof(forger: Forger, truth: Part): Part {
  const truths = forger.seen.said.map(({ message }) => message);
  const examples = truths.filter((one) => one['type'] === truth['type'] && hasEvidence(one));
  const certificate = forger.oneOf(examples.length > 0 ? certificatesIn(truths, examples) : []);
  if (certificate?.kind !== kindOf(truth)) return truth;
  const quorum = itemsAt(certificate.example, certificate.path).length;
  const [proof] = new Proofs(certificate, forger, quorum, truths).draw(
    claimIn(truth, certificate),
    {},
  );
  return proof ? withCertificate(truth, certificate, proof.claim, proof.items) : truth;
}

export class Proofs {
  private readonly certificate: Certificate;
  private readonly forger: Forger;
  private readonly quorum: number;
  /** The kind of the certificate's votes, the fields of a claim, and its positions among them. */
  private readonly kind: string;
  private readonly fields: readonly string[];
  private readonly places: readonly string[];
  /** Oldest first. */
  private readonly groups = new Map<number, Votes>();

  constructor(certificate: Certificate, forger: Forger, quorum: number, truths: readonly Part[]) {
    this.certificate = certificate;
    this.forger = forger;
    this.quorum = quorum;
    const { bindings, vote } = certificate;
    const bound = bindings.map(({ field }) => field);
    const hasBlock = bound.some((name) => name.startsWith(OF_PROPOSAL));
    const isDigest = (name: string): boolean =>
      hasBlock && isContent(name, vote[name]) && !forger.labels.nodeIn(name, vote[name]);
    this.fields = [...new Set([...bound, ...Object.keys(vote).filter(isDigest)])];
    this.kind = kindOf(vote);
    const positions = positionsOf(vote).map(([name]) => name);
    this.places = positions.filter((name) => this.fields.includes(name));
    for (const message of truths) this.read(message, hasBlock ? truths : []);
  }

  /**
   * A claim without a quorum in place of `told`, and proofs of it with one flaw each. No
   * edit can compute a digest, so a new block comes from the messages of other runs.
   */
  draw(told: Part, fixed: Part, borrowed: readonly Part[] = []): Proof[] {
    const { forger } = this;
    // The first block of a chain has a proof without votes.
    const groups = [...this.groups.values()].filter(({ items, proof }) => items.size > 0 || proof);
    const stating = groups.filter((one) => !Object.values(one.claim).includes(null));
    const usable = groups.filter((one) => distanceOf(fixed, one.claim) === 0);
    const isOther = (claim: Part): boolean =>
      Object.keys(told).some(
        (name) => !this.places.includes(name) && !isEqual(claim[name], told[name]),
      );
    const isRival = (one: Votes): boolean =>
      stating.includes(one) && one.items.size + 1 >= this.quorum && isOther(one.claim);
    const rival = forger.percent(RIVAL_PERCENT) ? forger.oneOf(usable.filter(isRival)) : undefined;
    const source = rival ?? forger.oneOf(stating.slice(-(forger.oneOf(RECENT) ?? 0)));
    if (source === undefined) return [];
    const voted = usable.filter(({ kind }) => kind === this.kind);
    const latest = voted.toSorted((a, b) => this.compare(a.claim, b.claim)).at(-1) ?? source;
    const view = rival === undefined ? forger.oneOf(VIEWS) : 'latest';
    const drawn = { ...this.claimFrom(source.claim, latest.claim, view), ...fixed };
    const isTrue = this.supportersOf(drawn).length + 1 >= this.quorum;
    const isNew = isTrue || forger.percent(NEW_VALUE_PERCENT[isOther(drawn) ? 'other' : 'same']);
    const block = isNew ? forger.oneOf(this.blocksIn(borrowed, fixed)) : undefined;
    const claim = { ...drawn, ...(isNew && (block ?? withNewValue(drawn))) };
    const supporters = this.supportersOf(claim);
    if (supporters.length + 1 >= this.quorum) return [];
    const own = this.itemBy(this.forger.self, claim);
    const filled = (items: readonly Part[], spare: readonly Part[]): Part[] =>
      [...items, own, ...spare].slice(0, this.quorum);
    const signers = new Set([...supporters, own].map((item) => signatureOf(item)?.signer));
    const absent = forger.world.nodeIds.filter((node) => !signers.has(node));
    const alike = groups.filter((one) => distanceOf(one.claim, claim) <= 1);
    const misquoted = new Set([source, latest, ...alike.slice(-MOST_MISQUOTED)]);
    const versions = [
      [],
      filled(supporters, []),
      filled(supporters, Array<Part>(this.quorum).fill(own)),
      filled(
        supporters,
        absent.map((node) => this.itemBy(node, claim)),
      ),
      ...[...misquoted].map(({ items }) => filled([...items.values()], [])),
    ];
    const distinct = new Map(versions.map((items) => [contentHash(items), items]));
    const isBorrowed = block !== undefined;
    return forger.inAnyOrder([...distinct.values()]).map((items) => ({ claim, items, isBorrowed }));
  }

  /** An early claim with its true proof. A claim about the start of the chain needs no votes. */
  stale(fixed: Part): Proof[] {
    const proofs = [...this.groups.values()].flatMap(({ kind, claim, items, proof }): Proof[] => {
      const isFit = kind === this.kind && distanceOf(fixed, claim) === 0;
      if (!isFit || Object.values(claim).includes(null)) return [];
      if (proof !== undefined) return [{ claim, items: proof }];
      const all = [...items.values(), this.itemBy(this.forger.self, claim)];
      return all.length < this.quorum ? [] : [{ claim, items: all.slice(0, this.quorum) }];
    });
    if (proofs.length === 0) return [];
    const { draw } = this.forger;
    return [proofs[Math.min(draw(proofs.length), draw(proofs.length))] as Proof];
  }

  /** The claims of these messages that have a block and its digest, without their positions. */
  private blocksIn(messages: readonly Part[], fixed: Part): Part[] {
    const { certificate, places } = this;
    if (!this.fields.some((name) => name.startsWith(OF_PROPOSAL))) return [];
    return messages
      .filter(
        (one) => kindOf(one) === certificate.kind && itemsAt(one, certificate.path).length > 0,
      )
      .map((one) => claimIn(one, certificate))
      .filter((claim) => distanceOf(fixed, claim) === 0)
      .map((claim) => places.reduce(without, claim));
  }

  /** A value of this run in its own view, in the latest, or in the one after that. */
  private claimFrom(source: Part, latest: Part, view?: string): Part {
    if (view === 'own') return source;
    const isRaised = (name: string): boolean => view === 'next' && name === this.places.at(-1);
    const places = this.places.map((name) => [name, Number(latest[name]) + Number(isRaised(name))]);
    return { ...source, ...Object.fromEntries(places) };
  }

  private supportersOf(claim: Part): Part[] {
    return [...(this.groups.get(this.keyOf(this.kind, claim))?.items.values() ?? [])];
  }

  private compare(one: Part, other: Part): number {
    const differences = this.places.map((name) => Number(one[name]) - Number(other[name]));
    return differences.find((difference) => difference !== 0) ?? 0;
  }

  /** A true certificate also has votes that were never sent, such as that of its collector. */
  private read(message: Part, proposals: readonly Part[]): void {
    const { certificate, fields, forger } = this;
    const seal = message[certificate.seal];
    const claimOf = (vote: Part): Part =>
      Object.fromEntries(fields.map((name) => [name, vote[name]]));
    if (kindOf(message) === certificate.kind) {
      const items = itemsAt(message, certificate.path);
      // Only the votes may have the digest.
      const votes = items.map((item) => forger.seen.originOf(signatureOf(item) as Signature));
      const vote = votes.find((one) => one !== undefined && kindOf(one) === this.kind) ?? {};
      const claim = claimOf({ ...vote, ...claimIn(message, certificate) });
      const group = this.add(this.kind, claim, items);
      if (group !== null) group.proof = items;
    }
    if (!isSignature(seal) || !Object.keys(message).every((name) => name in certificate.vote))
      return;
    const claim = claimOf(withProposal(message, proposals));
    this.add(kindOf(message), claim, [withSignature(this.itemBy(seal.signer, message), seal)]);
  }

  private add(kind: string, claim: Part, items: readonly Part[]): Votes | null {
    if (Object.values(claim).includes(undefined)) return null;
    const key = this.keyOf(kind, claim);
    const group: Votes = this.groups.get(key) ?? { kind, claim, items: new Map<string, Part>() };
    this.groups.set(key, group);
    for (const item of items) {
      const signer = signatureOf(item)?.signer ?? this.forger.self;
      if (signer !== this.forger.self) group.items.set(signer, item);
    }
    return group;
  }

  /** An item with these fields. Only the attacker's own signature will be valid. */
  private itemBy(signer: string, stated: Part): Part {
    const { example, path } = this.certificate;
    const model = itemsAt(example, path)[0] as Part;
    const unsigned = { signer, tag: 0 };
    if (isSignature(model)) return unsigned;
    const item = signedAs(this.forger, model, signatureOf(model)?.signer ?? signer, signer);
    const byName = new Map(Object.entries(stated).map(([name, one]) => [ownName(name), one]));
    const fields = Object.entries(item).map(([name, was]) => [
      name,
      byName.has(ownName(name)) ? byName.get(ownName(name)) : was,
    ]);
    return withSignature(Object.fromEntries(fields) as Part, unsigned);
  }

  private keyOf(kind: string, claim: Part): number {
    return contentHash([kind, this.fields.map((name) => claim[name])]);
  }
}

function withNewValue(claim: Part): Part {
  const fields = Object.entries(claim);
  return Object.fromEntries(
    fields.map(([name, one]) => [name, typeof one === 'string' ? damaged(one) : one]),
  );
}

/** A block and its digest count as one field. */
function distanceOf(one: Part, other: Part): number {
  const names = Object.keys(one).filter((name) => !name.startsWith(OF_PROPOSAL));
  return names.filter((name) => !isEqual(one[name], other[name])).length;
}
