/**
 * Lies built from signed parts of messages that the adversary has seen. Every signature in them is
 * real, so only a receiver that checks what was signed, by whom and how often can tell.
 */
import { isEqual, EventKind, type Payload, type Plain } from '../../engine/index.ts';
import type { Alteration } from '../fault.ts';
import type { LieContext } from './context.ts';
import { isSignature, listsOf, typeOf, withValue } from './structure.ts';

type Part = Readonly<Record<string, unknown>>;

const isSigned = (value: unknown): value is Part =>
  typeof value === 'object' && value !== null && Object.values(value).some(isSignature);

/** The signed objects in a value, itself included. */
function signedParts(value: unknown, found: Part[] = []): Part[] {
  if (typeof value !== 'object' || value === null || found.length >= MOST_PARTS) return found;
  if (isSigned(value)) found.push(value);
  for (const item of Object.values(value)) signedParts(item, found);
  return found;
}
const MOST_PARTS = 24;

/** The lists of a message that hold evidence: signed objects, or certificates made of them. */
function evidenceIn(payload: Payload) {
  return listsOf(payload).filter(({ value: [first] }) => signedParts(first).length > 0);
}

const fieldsOf = (part: object): string[] => Object.keys(part).filter((name) => name !== 'type');
const hasFields = (part: object, names: readonly string[]): boolean =>
  names.every((name) => name in part);

/** Replaces one or all other pieces of evidence with a copy of one piece. */
export function repeatEvidence(context: LieContext): Alteration | null {
  const list = context.pick(evidenceIn(context.payload).filter(({ value }) => value.length > 1));
  if (list === null) return null;
  const { path, value: items } = list;
  const kept = context.draw(items.length);
  const other = (kept + 1 + context.draw(items.length - 1)) % items.length;
  const value =
    context.draw(2) === 0 ? items.with(other, items[kept]) : items.map(() => items[kept]);
  return { field: path, value: value as Plain };
}

/** Replaces a piece of evidence with one of another view, position, signer or type. */
export function mixEvidence(context: LieContext): Alteration | null {
  const { memory } = context.adversary;
  const list = context.pick(evidenceIn(context.payload));
  if (list === null) return null;
  const place = context.draw(list.value.length);
  const truth = list.value[place] as Part;
  const names = fieldsOf(truth);
  const seen = memory.types.flatMap((type) =>
    memory.ofType(type).map(({ payload }) => payload as object),
  );
  const inLists = seen
    .slice(-MOST_PARTS)
    .flatMap((payload) => listsOf(payload as Payload).flatMap(({ value }) => value));
  const fitting = [...seen, ...inLists].filter(
    (part) =>
      typeof part === 'object' && part !== null && hasFields(part, names) && !isEqual(part, truth),
  );
  const part = context.pick(fitting) as Part | null;
  if (part === null) return null;
  // Keeps its own type, or takes the type that the receiver expects there.
  const said = 'type' in truth && context.draw(2) === 0 ? { ...part, type: truth['type'] } : part;
  return { instead: withValue(context.payload, `${list.path}.${place}`, said) as Plain };
}

/** Also sends a signed part of another message, relabelled with this message's type. */
export function retype(context: LieContext): Alteration | null {
  const { payload, event, adversary, isSelf } = context;
  if (event.kind !== EventKind.message || !isSigned(payload)) return null;
  const type = typeOf(payload);
  const source = context.pick(adversary.memory.types.filter((other) => other !== type));
  const seen = source === null ? null : context.pick(adversary.memory.ofType(source).slice(-4));
  const names = fieldsOf(payload);
  const parts = signedParts(seen?.payload).filter(
    (part) => hasFields(part, names) && !Object.keys(part).some((name) => isSelf(name, part[name])),
  );
  const part = context.pick(parts);
  if (part === null) return null;
  const fields = Object.keys(payload).map((name) => [name, name === 'type' ? type : part[name]]);
  return { instead: Object.fromEntries(fields) as Plain, also: true };
}
