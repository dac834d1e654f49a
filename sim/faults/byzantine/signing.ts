/** Signs a lie over whatever its receiver will verify. */
import { isForkable, signAs } from '../../engine/index.ts';
import type { AnyMessage, Signature, World } from '../../engine/index.ts';
import type { ByzantineAdversary } from './state.ts';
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

export interface Signer {
  readonly from: number;
  readonly to: number;
  /** Whether a signature whose key the sender has should be valid. Default: all. */
  readonly isMeant?: (signature: Signature) => boolean;
  readonly onSigned?: (made: Check) => void;
}

/** Renews the sender's signatures that the receiver would reject. The same object if none. */
export function signedForReceiver<T extends object>(
  world: World,
  adversary: ByzantineAdversary,
  { from, to, isMeant = () => true, onSigned }: Signer,
  lie: T,
): T {
  const { openSignatures } = adversary;
  const keys = adversary.keysOf(world, from);
  const mayRenew = (one: Signature): boolean => keys.includes(one.signer) && isMeant(one);
  if (openSignatures !== null) return openSignatures.signed(world, lie, mayRenew);
  const receiver = receiverIn(world, to);
  if (receiver === null || !slotsIn(lie).some(({ signature }) => mayRenew(signature))) return lie;
  const sender = world.nodeIds[from] as string;
  let signed = lie;
  for (let trials = 0; trials < MOST_TRIALS; trials++) {
    // The receiver may freeze what it keeps, so it gets a copy of its own.
    const tried = mutableCopy(signed);
    const trial = new Trial(receiver, sender, tried as unknown as AnyMessage);
    const { copy, failing } = failingIn(world, tried, trial);
    const own = failing.filter(({ slot }) => mayRenew(slot.signature));
    if (own.length === 0) break;
    signed = copy;
    for (const { slot, content } of own) {
      slot.signature.tag = signAs(world, slot.signature.signer, content).tag;
      onSigned?.({ signature: slot.signature, content });
    }
  }
  return signed;
}

/** A check that has failed, and the place of its signature. */
type Failing = Check & { readonly slot: Slot };

/** The signatures that have failed in a trial of the message, in a copy that may be changed. */
export function failingIn<T extends object>(
  world: Pick<World, 'isSigned'>,
  message: T,
  { checks }: Trial,
): { readonly copy: T; readonly slots: readonly Slot[]; readonly failing: readonly Failing[] } {
  const tried = slotsIn(message);
  const failed = checks.filter(
    (check) => placeOf(tried, check) >= 0 && !world.isSigned(check.signature, check.content),
  );
  const copy = failed.length === 0 ? message : mutableCopy(message);
  const slots = failed.length === 0 ? tried : slotsIn(copy);
  const failing = failed.map((one) => ({ ...one, slot: slots[placeOf(tried, one)] as Slot }));
  return { copy, slots, failing };
}
