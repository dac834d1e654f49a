/**
 * Whole messages that a liar makes up: what another node has said, told in the liar's own name. So
 * a backup orders like a primary, and a follower appends like a leader.
 */
import { EventKind, isForkable, signAs, type Plain, type World } from '../../engine/index.ts';
import type { LieContext } from './context.ts';
import type { Memory, Seen } from './memory.ts';
import { resigned } from './signatures.ts';
import { isPosition, isSignature, typeOf } from './structure.ts';

/**
 * A message of a type that the liar has not sent, if there is one; else of any other type than its
 * present message. It is about what it was about, about the place of the present message, or
 * about the next place, where nobody has said anything yet.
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

/** What another node has said, as the liar's own word. */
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
 * With the liar's name wherever the teller's stands, and with its signature over the same content
 * in place of the teller's. What third parties have signed stays as it is.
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

/** The view, the sequence number and so on of a message, as far as another one has them, too. */
function placesIn(message: object, other: object): Record<string, number> {
  const fields = Object.entries(message).filter(([name, value]: [string, unknown]) => {
    const theirs = (other as Record<string, unknown>)[name];
    return isPosition(name) && typeof value === 'number' && typeof theirs === 'number';
  });
  return Object.fromEntries(fields) as Record<string, number>;
}
