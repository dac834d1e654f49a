/**
 * Gives a lie the best signatures that the Byzantine nodes can get: their own, and those that
 * correct nodes have sent in this attempt. A trial of the receiver says what each must cover.
 */
import { signAs, type AnyMessage, type Plain } from '../../engine/index.ts';
import { failingIn, INVALID_TAG, MOST_TRIALS, mutableCopy, slotsIn } from '../../faults/index.ts';
import { Trial, type Receiver, type Slot } from '../../faults/index.ts';
import type { Position } from './position.ts';

/**
 * What takes the place of a signature that the Byzantine nodes cannot get. Each gets past a
 * receiver that omits one check: of the count, of distinct signers, of the signer's name, or of
 * every member.
 */
export const FLAWS = ['missing', 'missing', 'doubled', 'doubled', 'own-key', 'invalid'] as const;

export interface Draft {
  readonly from: number;
  readonly to: number;
  /** A copy that may be changed. */
  readonly message: AnyMessage;
  readonly flaw: (typeof FLAWS)[number];
  /** It is enough that the receiver notes the lie. */
  readonly mayBeSilent: boolean;
}

export interface SignedLie {
  readonly message: AnyMessage;
  readonly trial: Trial;
}

/** Null unless the real receiver would react to the result. */
export function signedLie(position: Position, draft: Draft): SignedLie | null {
  const { world } = position;
  let { message } = draft;
  for (let trials = 0; trials < MOST_TRIALS; trials++) {
    for (const { signature } of slotsIn(message)) {
      if (!position.mayUse(signature)) signature.tag = INVALID_TAG;
    }
    const trial = effectiveTrial(position, draft, message);
    if (trial === null) return null;
    const { copy, slots, failing } = failingIn(world, message, trial);
    if (failing.length === 0) return { message, trial };
    message = copy;
    const unmet = failing.flatMap(({ slot, content }) =>
      fill(position, slot, slots, content) ? [] : slot,
    );
    if (draft.flaw === 'own-key') {
      if (!unmet.every(({ signature }) => position.isOfNode(signature))) return null;
      for (const { signature } of unmet) signature.signer = world.node(draft.from).id;
    } else if (draft.flaw !== 'invalid') {
      if (!unmet.every((slot) => leaveOut(slot, unmet, draft.flaw === 'doubled'))) return null;
    } else if (unmet.length === failing.length) {
      const strict = effectiveTrial(position, draft, message, world.isSigned);
      return strict && { message, trial: strict };
    }
  }
  return null;
}

/** Gives a signature, and each mention of its signer in the same record, to another node. */
export function rename({ signature, member, group }: Slot, signer: string): void {
  const before = signature.signer;
  for (const key in member) if (member[key] === before) member[key] = signer;
  signature.signer = signer;
  if (group === null || Array.isArray(group)) return;
  Reflect.deleteProperty(group, before);
  group[signer] = member;
}

function effectiveTrial(
  { world, knowledge }: Position,
  { from, to, mayBeSilent }: Draft,
  message: AnyMessage,
  accepts?: Receiver['accepts'],
): Trial | null {
  const { protocol, nodeIds: nodes } = world;
  const { id, state } = world.node(to);
  if (state === null) return null;
  knowledge.steps++;
  const receiver = { protocol, nodes, id, state, nowMs: world.now / 1000, accepts };
  const trial = new Trial(receiver, world.node(from).id, message);
  return !trial.hasThrown && (mayBeSilent ? trial.isNoted : trial.hasReacted) ? trial : null;
}

/** Signs as the slot's signer, or else as one who is not yet in its group. False if none can. */
function fill(position: Position, slot: Slot, slots: readonly Slot[], content: Plain): boolean {
  const { world } = position.world.origin;
  const { signature, group } = slot;
  const isFree = (id: string): boolean =>
    group === null
      ? position.liarIds.includes(id)
      : !slots.some((other) => other.group === group && other.signature.signer === id);
  const others = position.isOfNode(signature) ? world.nodeIds.filter(isFree) : [];
  for (const signer of [signature.signer, ...others]) {
    const isNamed = slot.member !== signature && signer !== signature.signer;
    const said = isNamed ? withName(content, signature.signer, signer) : content;
    const wanted = signAs(world, signer, said);
    if (!position.mayUse(wanted)) continue;
    if (signer !== signature.signer) rename(slot, signer);
    signature.tag = wanted.tag;
    return true;
  }
  return false;
}

/** Signed content often names its signer. The next trial shows whether this guess was right. */
function withName(content: Plain, before: string, after: string): Plain {
  if (typeof content !== 'object' || content === null) return content;
  const copy = (Array.isArray(content) ? content.slice() : { ...(content as object) }) as Record<
    string,
    Plain
  >;
  for (const key in copy) if (copy[key] === before) copy[key] = after;
  return copy;
}

/** Removes a member, or repeats a valid one in its place. False if it is in no group. */
function leaveOut({ member, group }: Slot, unmet: readonly Slot[], doubles: boolean): boolean {
  if (group === null) return false;
  const members = group as Record<string, unknown>;
  const key = Object.keys(members).find((one) => members[one] === member);
  if (key === undefined) return true;
  const valid = Object.values(members).find((one) => unmet.every((slot) => slot.member !== one));
  if (doubles && valid !== undefined) members[key] = mutableCopy(valid);
  else if (Array.isArray(group)) group.splice(Number(key), 1);
  else Reflect.deleteProperty(group, key);
  return true;
}
