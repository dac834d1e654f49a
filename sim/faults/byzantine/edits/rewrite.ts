/**
 * Changes what a message claims, throughout the message. The parts of others no longer fit: true
 * evidence replaces them if there is any, and a flaw otherwise. `lieOf` signs the result.
 */
import { isEqual } from '../../../engine/index.ts';
import type { Signature } from '../../../engine/index.ts';
import { isListedStamp } from '../flat.ts';
import type { Forger } from '../forger.ts';
import { holdsSignature, isBySigner, isPart, isRequest, signatureOf } from '../parts.ts';
import type { Part } from '../parts.ts';
import { isSeal, isSignature, isTypeField } from '../structure.ts';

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

/** A record before and after a change. */
type Change = readonly [before: Part, after: Part];

export interface Claim {
  /** The new value of a field, or undefined to keep it. `around` is innermost first. */
  readonly edit: (value: unknown, name: string, around: readonly Change[]) => unknown;
  /** The attacker leaves out the evidence that the edit touches, instead of changing it. */
  readonly hides?: boolean;
  /** The only field of the message that changes. Default: all. */
  readonly within?: string | undefined;
  readonly flaw: Flaw;
}

/** Returns the same object if the claim changes nothing. */
export function rewritten(forger: Forger, message: Part, claim: Claim): Part {
  return new Rewriter(forger, claim).record(message, []);
}

/** A part by `author` as the attacker's own, or under another name. The evidence in it stays. */
export function signedAs(forger: Forger, part: Part, author: string, name = forger.self): Part {
  const { labels, self } = forger;
  if (isSignature(part)) return toBeSigned(self, part);
  const after: Record<string, unknown> = { ...part };
  // An envelope names no node itself, and has its author in a record inside it.
  const isNamed = labels.namedIn(part) !== undefined;
  for (const [key, value] of Object.entries(part)) {
    const isBody = !isNamed && labels.isLearnedIn(value) && (signerOf(value) ?? author) === author;
    if ((isSignature(value) && value.signer === author) || isBody)
      after[key] = signedAs(forger, value, author, name);
    else after[key] = labels.renamed(key, value, author, name);
  }
  return after;
}

/** The attacker's own tag stays until then, because it may still be valid. */
function toBeSigned(self: string, { signer, tag }: Signature): Signature {
  return { signer: self, tag: signer === self ? tag : 0 };
}

/** The part with another signature. */
export function withSignature(part: Part, signature: Signature): Part {
  const key = Object.keys(part).find((name) => isSignature(part[name]));
  return key === undefined ? { ...signature } : { ...part, [key]: signature };
}

const signerOf = (value: unknown): string | undefined => signatureOf(value)?.signer;

/** Another node's signed part, which the claim would have to change. */
interface Spoiled {
  readonly was: Part;
  readonly wanted: Part;
  /** What it vouches for: itself, or the record around it if it is a bare signature. */
  readonly statement: Change;
}

/** Whether a signed part says nothing itself. */
const isBare = (part: Part): boolean => isSignature(part) || isListedStamp(part);

function spoiledPart(was: Part, wanted: Part, around: readonly Change[]): Spoiled {
  return { was, wanted, statement: isBare(was) ? (around[0] as Change) : [was, wanted] };
}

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
    const spoiled = spoiledPart(was, now as Part, around);
    return this.nearest(spoiled, [], 0) ?? this.flawed(flaw, spoiled, []) ?? was;
  }

  private value(was: unknown, around: readonly Change[]): unknown {
    if (Array.isArray(was)) return this.list(was, around);
    if (!isPart(was) || isRequest(was)) return was;
    if (isBare(was)) {
      const [, record] = around[0] as Change;
      if (!this.changed.has(record)) return was;
      const signature = toBeSigned(this.forger.self, signatureOf(was) as Signature);
      return isSignature(was) ? signature : withSignature(was, signature);
    }
    if (!isBySigner(was)) return this.record(was, around);
    const items = Object.values(was);
    const now = this.list(items, around);
    return now === items ? was : Object.fromEntries(now.map((one) => [signerOf(one), one]));
  }

  private list(before: readonly unknown[], around: readonly Change[]): readonly unknown[] {
    const wanted = before.map((item) => this.value(item, around));
    if (wanted.every((item, i) => item === before[i])) return before;
    const { hides = false, flaw } = this.claim;
    const sound: unknown[] = [];
    const spoiled: Spoiled[] = [];
    for (const [i, was] of before.entries()) {
      if (this.isSpoiled(was, wanted[i])) spoiled.push(spoiledPart(was, wanted[i] as Part, around));
      else if (!hides || wanted[i] === was || hasHidden(was, wanted[i])) sound.push(wanted[i]);
    }
    const open = spoiled.filter((one) => {
      const genuine = this.nearest(one, sound, 0);
      if (genuine !== undefined) sound.push(genuine);
      return genuine === undefined;
    });
    const { self, draw } = this.forger;
    // The attacker's own vote need not count, as when it has made the proposal.
    const votes = !sound.some((one) => signerOf(one) === self) && draw(2) === 0;
    for (const [i, one] of open.entries()) {
      const part = this.flawed(votes && i === 0 ? 'own' : flaw, one, sound);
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

  private flawed(flaw: Flaw, spoiled: Spoiled, others: readonly unknown[]): unknown {
    const { was, wanted } = spoiled;
    const signature = signatureOf(was) as Signature;
    switch (flaw) {
      case 'missing':
        return undefined;
      case 'doubled':
        return others.at(-1);
      case 'nearest':
        return this.nearest(spoiled, others, Infinity);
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

  /** A part by a further signer, whose fields are nearest to the wanted ones, and within `most`. */
  private nearest(spoiled: Spoiled, others: readonly unknown[], most: number): Part | undefined {
    const { seen, labels, draw } = this.forger;
    // What is hidden has no true evidence.
    if (most === 0 && this.claim.hides === true) return undefined;
    const { was } = spoiled;
    const [before, after] = spoiled.statement;
    const own = signatureOf(was) as Signature;
    const origin = seen.originOf(own) ?? before;
    const isStated = (name: string): boolean =>
      !isTypeField(name) &&
      name in origin &&
      labels.nodeIn(name, before[name]) !== own.signer &&
      (!isListedStamp(was) || labels.nodeIn(name, before[name]) === undefined) &&
      !isSeal(before[name]);
    const stated = Object.keys(before).filter(isStated);
    // Above all, the part must agree with what the claim has changed.
    const costOf = (name: string): number => (before[name] === after[name] ? 1 : stated.length + 1);
    const names = isBare(was) ? stated : Object.keys(was);
    const taken = others.map(signerOf);
    let best: Part[] = [];
    let least = most;
    for (const part of seen.having(names)) {
      const signature = signatureOf(part);
      if (signature === undefined || signature.tag === own.tag) continue;
      if (taken.includes(signature.signer)) continue;
      let distance = Number(seen.originOf(signature)?.['type'] !== origin['type']);
      for (const name of stated) if (!isEqual(after[name], part[name])) distance += costOf(name);
      if (distance > least) continue;
      if (distance < least) best = [];
      least = distance;
      best.push(part);
    }
    if (best.length === 0) return undefined;
    const part = best[draw(best.length)] as Part;
    if (isSignature(was)) return { ...signatureOf(part) };
    if (!isListedStamp(was)) return Object.fromEntries(names.map((name) => [name, part[name]]));
    const signature = signatureOf(part) as Signature;
    return withSignature(signedAs(this.forger, was, own.signer, signature.signer), signature);
  }
}

/**
 * Whether the attacker's own part has only lost evidence, so that it need not be left out itself.
 */
function hasHidden(was: unknown, now: unknown): boolean {
  if (!isPart(was) || !isPart(now) || isSignature(was) || signerOf(was) === undefined) return false;
  return Object.keys(was).every((name) => was[name] === now[name] || holdsSignature(was[name]));
}
