/** Signs a lie over whatever its receiver will verify. */
import { isForkable, signAs } from '../../engine/index.ts';
import type { AnyMessage, Plain, Signature, World } from '../../engine/index.ts';
import { INVALID_TAG } from './signatures.ts';
import type { ByzantineAdversary } from './state.ts';
import { isSignature } from './structure.ts';
import { receiverIn, Trial, type Check } from './trial.ts';

/** A signature may cover other signatures. Each trial settles one level of them. */
const MOST_TRIALS = 4;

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
function placeOf(slots: readonly Slot[], { signature }: Check): number {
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

/** A signature that the receiver would reject, and what it must cover. */
export interface Need {
  readonly slot: Slot;
  readonly content: Plain;
}

/** The sender of a lie, with one receiver. */
export interface Signer {
  /** Null if the lie is of no use. */
  readonly trialOf: (message: AnyMessage) => Trial | null;
  /** Whether the sender can get the signature `made` for this place. */
  readonly takes: (made: Signature, need: Need) => boolean;
  /** Changes the places for which it has got none. False if it leaves them invalid. */
  readonly standsIn?: (unmet: readonly Need[], slots: readonly Slot[]) => boolean;
}

/** The lie with each signature that the receiver checks and the sender can get. */
export function signed<T extends object>(world: World, signer: Signer, lie: T): T | null {
  let message = lie;
  for (let trials = 0; trials < MOST_TRIALS; trials++) {
    // The receiver may change or freeze what it gets.
    const tried = mutableCopy(message);
    const places = slotsIn(tried);
    const trial = signer.trialOf(tried as unknown as AnyMessage);
    if (trial === null) return null;
    const failed = trial.checks.filter(
      (one) => placeOf(places, one) >= 0 && !world.isSigned(one.signature, one.content),
    );
    if (failed.length === 0) break;
    const copy = mutableCopy(message);
    const slots = slotsIn(copy);
    const needs = failed.map((one) => ({ ...one, slot: slots[placeOf(places, one)] as Slot }));
    const unmet = needs.filter((need) => {
      const made = signAs(world, need.slot.signature.signer, need.content);
      if (!signer.takes(made, need)) return true;
      need.slot.signature.tag = made.tag;
      return false;
    });
    if (signer.standsIn?.(unmet, slots) !== true && unmet.length === needs.length) break;
    message = copy;
  }
  return message;
}

/** The link of a lie in a world of the engine, where its sender has only its keys. */
export interface Link {
  readonly from: number;
  readonly to: number;
  /** Whether a signature whose key the sender has should be valid. Default: all. */
  readonly isMeant?: (signature: Signature) => boolean;
  readonly onSigned?: (made: Signature, content: Plain) => void;
}

/** Renews the sender's signatures that the receiver would reject. The same object if none. */
export function signedWithKeys<T extends object>(world: World, link: Link, lie: T): T {
  const { from, to, isMeant = () => true, onSigned } = link;
  const adversary = world.adversary as ByzantineAdversary;
  const keys = adversary.keysOf(world, from);
  const mayRenew = (one: Signature): boolean =>
    keys.includes(one.signer) && one.tag !== INVALID_TAG && isMeant(one);
  if (adversary.openSignatures !== null)
    return adversary.openSignatures.signed(world, lie, mayRenew);
  const receiver = receiverIn(world, to);
  if (receiver === null || !slotsIn(lie).some(({ signature }) => mayRenew(signature))) return lie;
  const signer: Signer = {
    trialOf: (message) => new Trial(receiver, world.nodeIds[from] as string, message),
    takes(made, { slot, content }) {
      if (!mayRenew(slot.signature)) return false;
      onSigned?.(made, content);
      return true;
    },
  };
  return signed(world, signer, lie) ?? lie;
}
