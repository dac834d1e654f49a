/**
 * Forges messages that belong to another role, by copying another node's message under the sender's
 * name. A backup can then order like a primary, and a follower can append like a leader.
 */
import { EventKind, isForkable, signAs, type Plain, type World } from '../../engine/index.ts';
import type { LieContext } from './context.ts';
import type { Labels } from './labels.ts';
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
  { world, adversary, labels, self }: LieContext,
  { from, payload }: Seen,
): Plain {
  const sender = world.nodeIds[from] as string;
  return takenOver('', payload as Plain, { world, memory: adversary.memory, labels, sender, self });
}

interface Renaming {
  readonly world: World;
  readonly memory: Memory;
  readonly labels: Labels;
  readonly sender: string;
  readonly self: string;
}

/**
 * Replaces the original sender's labels and signatures with the Byzantine node's. Signatures of
 * third parties are unchanged.
 */
function takenOver(field: string, value: Plain, renaming: Renaming): Plain {
  const { world, memory, labels, sender, self } = renaming;
  if (typeof value !== 'object') return labels.renamed(field, value, sender, self);
  if (value === null || isForkable(value)) return value;
  if (Array.isArray(value)) return value.map((item: Plain) => takenOver('', item, renaming));
  if (isSignature(value)) {
    const content = value.signer === sender ? memory.signedBy(value) : undefined;
    if (content === undefined) return value;
    const own = takenOver('', content, renaming);
    const signature = signAs(world, self, own);
    memory.signed(signature, own);
    return { ...signature };
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, takenOver(key, item as Plain, renaming)]),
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
