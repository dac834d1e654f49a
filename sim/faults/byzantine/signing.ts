/** Signs a lie over whatever its receiver will verify. */
import { isForkable, signAs } from '../../engine/index.ts';
import type { AnyMessage, Signature, World } from '../../engine/index.ts';
import { adversaryOf } from './adversary.ts';
import { isSignature } from './structure.ts';
import { receiverIn, Trial, type Check } from './trial.ts';

/** A signature may cover other signatures. Each trial settles one level of them. */
export const MOST_TRIALS = 4;

/** A signature in a message that is being forged. */
export interface Slot {
  readonly signature: { signer: string; tag: number };
  /** The signed record, or the signature itself if it stands alone in a collection. */
  readonly member: Record<string, unknown>;
  /** The list, or the table by signer, that holds the member. */
  readonly group: unknown[] | Record<string, unknown> | null;
}

export function slotsIn(value: object, group: Slot['group'] = null, found: Slot[] = []): Slot[] {
  const whole = value as Record<string, unknown>;
  const isList = Array.isArray(value);
  for (const key of Object.keys(whole)) {
    const item = whole[key];
    if (typeof item !== 'object' || item === null || isForkable(item)) continue;
    if (!isSignature(item)) slotsIn(item, isList ? whole : null, found);
    else if (isList || key === item.signer)
      found.push({ signature: item, member: item, group: whole });
    else found.push({ signature: item, member: whole, group });
  }
  return found;
}

/** The index of the slot that a check is about, or -1. A receiver may verify a copy. */
export function placeOf(slots: readonly Slot[], { signature }: Check): number {
  const place = slots.findIndex((slot) => slot.signature === signature);
  if (place >= 0 || !isSignature(signature)) return place;
  const { signer, tag } = signature;
  return slots.findIndex((slot) => slot.signature.tag === tag && slot.signature.signer === signer);
}

/** Unlike `clone`, this copies frozen parts too. */
export function mutableCopy<T>(value: T): T {
  if (typeof value !== 'object' || value === null || isForkable(value)) return value;
  if (Array.isArray(value)) return value.map(mutableCopy) as T;
  // A spread would get a V8 shape of its own once it is frozen; see `merged`.
  const copy = Object.assign({}, value) as Record<string, unknown>;
  for (const key of Object.keys(copy)) {
    if (typeof copy[key] === 'object') copy[key] = mutableCopy(copy[key]);
  }
  return copy as T;
}

export interface Signer {
  readonly from: number;
  readonly to: number;
  /** Whether the sender has this signature's key, and wants it to be valid. */
  readonly mayRenew: (signature: Signature) => boolean;
  readonly onSigned?: (made: Check) => void;
}

/** Renews the sender's signatures that the receiver would reject. The same object if none. */
export function signedForReceiver<T extends object>(world: World, signer: Signer, lie: T): T {
  const { from, to, mayRenew, onSigned } = signer;
  const { openSignatures } = adversaryOf(world);
  if (openSignatures !== null) return openSignatures.signed(world, lie, mayRenew);
  const receiver = receiverIn(world, to);
  if (receiver === null || !slotsIn(lie).some(({ signature }) => mayRenew(signature))) return lie;
  const sender = world.nodeIds[from] as string;
  let signed = lie;
  for (let trials = 0; trials < MOST_TRIALS; trials++) {
    // The receiver may freeze what it keeps, so it gets a copy of its own.
    const tried = mutableCopy(signed);
    const triedSlots = slotsIn(tried);
    const { checks } = new Trial(receiver, sender, tried as unknown as AnyMessage);
    const failing = checks.filter(
      (check) =>
        placeOf(triedSlots, check) >= 0 &&
        mayRenew(check.signature) &&
        !world.isSigned(check.signature, check.content),
    );
    if (failing.length === 0) break;
    signed = mutableCopy(signed);
    const slots = slotsIn(signed);
    for (const check of failing) {
      const { signature } = slots[placeOf(triedSlots, check)] as Slot;
      signature.tag = signAs(world, signature.signer, check.content).tag;
      onSigned?.({ signature, content: check.content });
    }
  }
  return signed;
}
