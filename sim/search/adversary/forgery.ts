/**
 * What a Byzantine node of a light world can sign: it has the keys of all such nodes, and the
 * signatures that correct nodes have sent in this attempt.
 */
import { signAs, type AnyMessage, type Plain } from '../../engine/index.ts';
import {
  INVALID_TAG,
  isSignature,
  lieOf,
  mutableCopy,
  slotsIn,
  Trial,
} from '../../faults/index.ts';
import type { Forger, Need, Part, Receiver, Signer, Slot } from '../../faults/index.ts';
import type { Position } from './position.ts';

/**
 * What takes the place of a signature that the Byzantine nodes cannot get. Each gets past a
 * receiver that omits one check: of the count, of distinct signers, of the signer's name, or of
 * every member.
 */
export const FLAWS = ['missing', 'missing', 'doubled', 'doubled', 'own-key', 'invalid'] as const;

export interface Draft {
  readonly forger: Forger;
  readonly to: number;
  readonly message: Part;
  readonly flaw: (typeof FLAWS)[number];
  /** It is enough that the receiver notes the lie. */
  readonly mayBeSilent: boolean;
}

export interface TriedLie {
  readonly message: AnyMessage;
  readonly trial: Trial;
}

/** Null unless the real receiver would react to the lie. */
export function triedLie(position: Position, draft: Draft): TriedLie | null {
  const { world, knowledge } = position;
  const edited = mutableCopy(draft.message);
  for (const { signature } of slotsIn(edited)) {
    if (!position.mayUse(signature)) signature.tag = INVALID_TAG;
  }
  let latest = null as Trial | null;
  const signer: Signer = {
    trialOf: (message) => (latest = effectiveTrial(position, draft, message)),
    takes: (made) => position.mayUse(made),
    standsIn(needs, slots) {
      const unmet = needs.flatMap((need) => (findSigner(position, need, slots) ? [] : need.slot));
      const flawed = unmet.filter((slot) => addFlaw(position, draft, slot, unmet));
      return unmet.length < needs.length || flawed.length > 0;
    },
  };
  const message = lieOf(draft.forger, signer, edited, knowledge.library.forms) as AnyMessage | null;
  if (message === null || latest === null) return null;
  // So far, the receiver has taken every signature for valid.
  const isValid = latest.checks.every(
    ({ signature, content }) => isSignature(signature) && world.isSigned(signature, content),
  );
  const trial = isValid ? latest : effectiveTrial(position, draft, message, world.isSigned);
  return trial && { message, trial };
}

function effectiveTrial(
  { world, knowledge }: Position,
  { forger, to, mayBeSilent }: Draft,
  message: AnyMessage,
  accepts?: Receiver['accepts'],
): Trial | null {
  const { protocol, nodeIds: nodes } = world;
  const { id, state } = world.node(to);
  if (state === null) return null;
  knowledge.steps++;
  const receiver = { protocol, nodes, id, state, nowMs: world.now / 1000, accepts };
  const trial = new Trial(receiver, forger.self, message);
  return !trial.hasThrown && (mayBeSilent ? trial.isNoted : trial.hasReacted) ? trial : null;
}

/** Signs as a node that is not yet in the slot's group. False if none can. */
function findSigner(position: Position, { slot, content }: Need, slots: readonly Slot[]): boolean {
  const { world } = position.world.origin;
  const { signature, member, group } = slot;
  const before = signature.signer;
  const isFree = (id: string): boolean =>
    group === null
      ? position.liarIds.includes(id)
      : !slots.some((other) => other.group === group && other.signature.signer === id);
  const made = world.nodeIds
    .filter((id) => position.isOfNode(signature) && isFree(id))
    .map((id) => signAs(world, id, member === signature ? content : withName(content, before, id)))
    .find((one) => position.mayUse(one));
  if (made === undefined) return false;
  for (const key in member) if (member[key] === before) member[key] = made.signer;
  Object.assign(signature, made);
  if (group === null || Array.isArray(group)) return true;
  Reflect.deleteProperty(group, before);
  group[made.signer] = member;
  return true;
}

/** Signed content often names its signer. The next trial shows whether this guess was right. */
function withName(content: Plain, before: string, after: string): Plain {
  if (typeof content !== 'object' || content === null) return content;
  const copy = mutableCopy(content) as Record<string, Plain>;
  for (const key in copy) if (copy[key] === before) copy[key] = after;
  return copy;
}

/** False if the signature stays invalid. */
function addFlaw(position: Position, draft: Draft, slot: Slot, unmet: readonly Slot[]): boolean {
  const { signature, member, group } = slot;
  if (draft.flaw === 'own-key' && position.isOfNode(signature)) {
    signature.signer = draft.forger.self;
    return true;
  }
  if (group === null || draft.flaw === 'own-key' || draft.flaw === 'invalid') return false;
  const members = group as Record<string, unknown>;
  const key = Object.keys(members).find((one) => members[one] === member);
  if (key === undefined) return true;
  const valid = Object.values(members).find((one) => unmet.every((other) => other.member !== one));
  if (draft.flaw === 'doubled' && valid !== undefined) members[key] = mutableCopy(valid);
  else if (Array.isArray(group)) group.splice(Number(key), 1);
  else Reflect.deleteProperty(group, key);
  return true;
}
