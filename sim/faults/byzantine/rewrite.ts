/**
 * Changes what a message claims, throughout the message. The attacker signs its own parts anew. The
 * parts of others no longer fit: true evidence replaces them if there is any, and a flaw otherwise.
 */
import type { Plain, Signature } from '../../engine/index.ts';
import { holdsSignature, isPart, isRequest, signatureOf } from './parts.ts';
import type { Part, SeenParts } from './parts.ts';
import { itemsOf, restated, type Change } from './signed-content.ts';
import { isEqual, isSignature } from './structure.ts';

/** Each gets past a receiver that omits one check, so a message has only one of them. */
export const FLAWS = [
  'missing',
  'doubled',
  // The signed part that differs least: of another view, position, type or value.
  'nearest',
  'unchanged',
  'bad-signature',
  'own',
  'own-key-other-name',
] as const;
type Flaw = (typeof FLAWS)[number];

export interface Claim {
  /** The new value of a field, or undefined to keep it. `around` is innermost first. */
  readonly edit: (value: unknown, name: string, around: readonly Change[]) => unknown;
  /** The attacker leaves out the evidence that the edit touches, instead of changing it. */
  readonly hides?: boolean;
  /** The only field of the message that changes. Default: all. */
  readonly within?: string | undefined;
  readonly flaw: Flaw;
}

export interface Forger {
  readonly seen: SeenParts;
  readonly self: string;
  readonly draw: (bound: number) => number;
}

/** Returns the same object if the claim changes nothing. Only `self` signs. */
export function rewritten(forger: Forger, message: Part, claim: Claim): Part {
  return new Rewriter(forger, claim).record(message, []);
}

/** A part by `author` as the attacker's own, or under another name. The evidence in it stays. */
export function signedAs({ seen, self }: Forger, part: Part, author: string, name = self): Part {
  const after: Record<string, unknown> = { ...part };
  for (const key of Object.keys(part)) if (part[key] === author) after[key] = name;
  const changes: Change[] = [
    [part, after],
    [{ author }, { author: name }],
  ];
  const sign = (signature: Signature): Part => {
    const content = restated(seen.contentOf(signature) ?? null, changes);
    return { ...seen.sign(self, content as Plain) };
  };
  if (isSignature(part)) return sign(part);
  for (const [key, value] of Object.entries(part)) if (isSignature(value)) after[key] = sign(value);
  return after;
}

/** The part with another signature. */
export function withSignature(part: Part, signature: Signature): Part {
  const key = Object.keys(part).find((name) => isSignature(part[name]));
  return key === undefined ? { ...signature } : { ...part, [key]: signature };
}

const signerOf = (value: unknown): string | undefined => signatureOf(value)?.signer;

class Rewriter {
  private readonly forger: Forger;
  private readonly claim: Claim;
  private readonly changed = new Set<Part>();

  constructor(forger: Forger, claim: Claim) {
    this.forger = forger;
    this.claim = claim;
  }

  /** A changed record always has the attacker's signature. */
  record(before: Part, outer: readonly Change[]): Part {
    const after: Record<string, unknown> = { ...before };
    const around: readonly Change[] = [[before, after], ...outer];
    // Evidence may be about the plain fields, and the record's signature about both.
    const turns: string[][] = [[], [], []];
    for (const name of Object.keys(before)) {
      turns[Number(holdsSignature(before[name])) + Number(isSignature(before[name]))]?.push(name);
    }
    for (const names of turns) {
      for (const name of names) {
        after[name] = this.field(before, name, around);
        if (after[name] !== before[name]) this.changed.add(after);
      }
    }
    return this.changed.has(after) ? after : before;
  }

  private field(record: Part, name: string, around: readonly Change[]): unknown {
    const { seen, draw } = this.forger;
    const was = record[name];
    if (isSignature(was)) return this.value(was, around);
    if (around.length === 1 && (this.claim.within ?? name) !== name) return was;
    const edited = this.claim.edit(was, name, around);
    if (edited !== undefined) return edited;
    if (typeof was !== 'object') return was;
    const now = this.value(was, around);
    if (now === was) return was;
    const mayBeNull = (): boolean => seen.like(record).some((one) => one[name] === null);
    if (this.claim.hides === true && mayBeNull()) return null;
    if (!this.isSpoiled(was, now)) return this.seenInstead(was, now) ?? now;
    const flaw = draw(2) === 0 ? 'own' : this.claim.flaw;
    return this.nearest(was, now as Part, [], 0) ?? this.flawed(flaw, was, now as Part, []) ?? was;
  }

  private value(was: unknown, around: readonly Change[]): unknown {
    const { seen, self } = this.forger;
    if (Array.isArray(was)) return this.list(was, around);
    if (!isPart(was) || isRequest(was)) return was;
    if (isSignature(was)) {
      if (!around.some(([, after]) => this.changed.has(after))) return was;
      const content = seen.contentOf(was);
      const now = content === undefined ? content : restated(content, around);
      return isEqual(now, content) ? was : seen.sign(self, now as Plain);
    }
    const isBySigner = Object.keys(was).every((key) => signerOf(was[key]) === key);
    if (!isBySigner) return this.record(was, around);
    const items = Object.values(was);
    const now = this.list(items, around);
    return now === items ? was : Object.fromEntries(now.map((one) => [signerOf(one), one]));
  }

  private list(before: readonly unknown[], around: readonly Change[]): readonly unknown[] {
    const wanted = before.map((item) => this.value(item, around));
    if (wanted.every((item, i) => item === before[i])) return before;
    const { hides = false, flaw } = this.claim;
    const sound: unknown[] = [];
    const spoiled: Change[] = [];
    for (const [i, was] of before.entries()) {
      if (this.isSpoiled(was, wanted[i])) spoiled.push([was, wanted[i] as Part]);
      else if (!hides || wanted[i] === was || hasHidden(was, wanted[i])) sound.push(wanted[i]);
    }
    const open = spoiled.filter(([was, now]) => {
      const genuine = this.nearest(was, now, sound, 0);
      if (genuine !== undefined) sound.push(genuine);
      return genuine === undefined;
    });
    const { self, draw } = this.forger;
    // The attacker's own vote need not count, as when it has made the proposal.
    const votes = !sound.some((one) => signerOf(one) === self) && draw(2) === 0;
    for (const [i, [was, now]] of open.entries()) {
      const part = this.flawed(votes && i === 0 ? 'own' : flaw, was, now, sound);
      if (part !== undefined) sound.push(part);
    }
    return sound;
  }

  /** A whole certificate for the new claim, though perhaps of another view or position. */
  private seenInstead(was: unknown, now: unknown): Part | undefined {
    if (this.claim.flaw !== 'nearest' || !isPart(was) || !isPart(now)) return undefined;
    const { seen, draw } = this.forger;
    const names = Object.keys(was).filter(
      (name) => was[name] !== now[name] && !holdsSignature(was[name]),
    );
    const fitting = seen
      .like(was)
      .filter((one) => names.every((name) => isEqual(one[name], now[name])));
    // One draw in several keeps the certificate that was put together.
    return names.length > 0 && signerOf(was) === undefined
      ? fitting[draw(fitting.length + 1)]
      : undefined;
  }

  /** Whether the change needs the signature of another node. */
  private isSpoiled(was: unknown, now: unknown): was is Part {
    return was !== now && signerOf(was) !== signerOf(now);
  }

  private flawed(flaw: Flaw, was: Part, wanted: Part, others: readonly unknown[]): unknown {
    const signature = signatureOf(was) as Signature;
    switch (flaw) {
      case 'missing':
        return undefined;
      case 'doubled':
        return others.at(-1);
      case 'nearest':
        return this.nearest(was, wanted, others, Infinity);
      case 'unchanged':
        return was;
      case 'bad-signature':
        return withSignature(wanted, signature);
      case 'own':
        return signedAs(this.forger, wanted, signature.signer);
      case 'own-key-other-name':
        return wanted;
    }
  }

  /** A part by a further signer, whose content is nearest to the wanted one, and within `most`. */
  private nearest(
    was: Part,
    wanted: Part,
    others: readonly unknown[],
    most: number,
  ): Part | undefined {
    const { seen, draw } = this.forger;
    // What is hidden has no true evidence.
    if (most === 0 && this.claim.hides === true) return undefined;
    const names = isSignature(was) ? [] : Object.keys(was);
    const goal = itemsOf(seen.contentOf(signatureOf(wanted) as Signature));
    const [author, taken] = [signerOf(was), others.map(signerOf)];
    const old = itemsOf(seen.contentOf(signatureOf(was) as Signature));
    // Above all, the part must agree with what the claim has changed.
    const costs = goal.map((one, i) =>
      one === author ? 0 : isEqual(one, old[i]) ? 1 : goal.length,
    );
    let [best, least]: [Part[], number] = [[], most];
    for (const part of seen.having(names)) {
      const signature = signatureOf(part);
      if (signature === undefined || taken.includes(signature.signer)) continue;
      const items = itemsOf(seen.contentOf(signature));
      if (items.length !== goal.length || isEqual(signature, signatureOf(was))) continue;
      const distance = costs.reduce(
        (sum, cost, i) => sum + (isEqual(goal[i], items[i]) ? 0 : cost),
        0,
      );
      if (distance < least) [best, least] = [[], distance];
      if (distance === least) best.push(part);
    }
    if (best.length === 0) return undefined;
    const part = best[draw(best.length)] as Part;
    if (names.length === 0) return { ...signatureOf(part) };
    return Object.fromEntries(names.map((name) => [name, part[name]]));
  }
}

/**
 * Whether the attacker's own part has only lost evidence, so that it need not be left out itself.
 */
function hasHidden(was: unknown, now: unknown): boolean {
  if (!isPart(was) || !isPart(now) || isSignature(was) || signerOf(was) === undefined) return false;
  return Object.keys(was).every((name) => was[name] === now[name] || holdsSignature(was[name]));
}
