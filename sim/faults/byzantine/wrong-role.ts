/**
 * Forges messages that belong to another role, by copying another node's message under the sender's
 * name. A backup can then order like a primary, and a follower can append like a leader.
 */
import { EventKind, isForkable, signAs, type Plain, type World } from '../../engine/index.ts';
import type { LieContext } from './context.ts';
import type { Memory, Seen } from './memory.ts';
import { resigned } from './signatures.ts';
import { isPosition, isSignature, typeOf } from './structure.ts';

/**
 * Forges a message of another type, preferably one that the node has never sent. It keeps its
 * original position (view, sequence number), or takes the current message's or the next one.
 */
export function inWrongRole(context: LieContext): Plain | null {
  const { world, adversary, event, payload } = context;
  if (event.kind !== EventKind.message) return null;
  const { memory } = adversary;
  const foreign = memory.types.filter((type) => type !== typeOf(payload));
  const unsent = foreign.filter((type) =>
    memory.ofType(type).every(({ from }) => from !== event.from),
  );
  const type = context.pick(unsent.length > 0 ? unsent : foreign);
  if (type === null) return null;
  const model = context.pick(memory.ofType(type).filter(({ from }) => from !== event.from));
  if (model === null || model.from >= world.nodes.length) return null;
  const said = asOwnMessage(context, model);
  const places = placesIn(payload as object, said as object);
  const next = context.pick(Object.entries(places));
  const moved = [{}, places, next === null ? {} : { ...places, [next[0]]: next[1] + 1 }];
  const owned = adversary.secretsOf(event.from).map((node) => world.nodeIds[node] as string);
  const forged = { ...(said as object), ...context.pick(moved) };
  return resigned(world, { memory, owned }, said, forged) as Plain;
}

/** Another node's message, rewritten as the sender's own. */
export function asOwnMessage(
  { world, adversary, self }: LieContext,
  { from, payload }: Seen,
): Plain {
  const sender = world.nodeIds[from] as string;
  return renamed(payload as Plain, { world, memory: adversary.memory, sender, self });
}

interface Renaming {
  readonly world: World;
  readonly memory: Memory;
  readonly sender: string;
  readonly self: string;
}

/**
 * Replaces the original sender's name and signatures with the Byzantine node's. Signatures of third
 * parties are unchanged.
 */
function renamed(value: Plain, renaming: Renaming): Plain {
  const { world, memory, sender, self } = renaming;
  if (value === sender) return self;
  if (typeof value !== 'object' || value === null || isForkable(value)) return value;
  if (Array.isArray(value)) return value.map((item: Plain) => renamed(item, renaming));
  if (isSignature(value)) {
    const content = value.signer === sender ? memory.signedBy(value) : undefined;
    if (content === undefined) return value;
    const own = renamed(content, renaming);
    const signature = signAs(world, self, own);
    memory.signed(signature, own);
    return { ...signature };
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, renamed(item as Plain, renaming)]),
  );
}

/** The position fields (view, sequence number, …) that both messages have. */
function placesIn(message: object, other: object): Record<string, number> {
  const fields = Object.entries(message).filter(([name, value]: [string, unknown]) => {
    const theirs = (other as Record<string, unknown>)[name];
    return isPosition(name) && typeof value === 'number' && typeof theirs === 'number';
  });
  return Object.fromEntries(fields) as Record<string, number>;
}
