/**
 * Changes what the signatures of a message leave out, such as the body of a block whose digest is
 * signed. They all stay valid, so this also suits another node's message.
 */
import { isEqual, isObject } from '../../../engine/index.ts';
import type { Forger } from '../forger.ts';
import type { Memory } from '../memory.ts';
import { signatureOf, type Part } from '../parts.ts';
import { isTypeField, leavesOf, listsOf, ownName, signaturesOf, type Field } from '../structure.ts';
import { withOtherValue } from './values.ts';

export function unsigned(forger: Forger, truth: Part): Part {
  const field = forger.oneOf(unsignedIn(forger.adversary.memory, truth));
  if (field === undefined) return truth;
  if (!isTypeField(field.path)) return withOtherValue(forger, truth, [field]);
  return withTypeOf(forger.oneOf(ofOtherTypes(forger, truth)) ?? truth, truth);
}

/** Another node's recent signed message as one of this type, in case no one checks its type. */
export function retyped(forger: Forger, truth: Part): Part {
  const isOfOther = (one: Part): boolean =>
    (signatureOf(one)?.signer ?? forger.self) !== forger.self;
  const other = forger.oneOf(ofOtherTypes(forger, truth).filter(isOfOther).slice(-4));
  return other === undefined ? truth : withTypeOf(truth, other);
}

function ofOtherTypes({ seen }: Forger, truth: Part): Part[] {
  const others = seen.said
    .map(({ message }) => message)
    .filter((one) => one['type'] !== truth['type']);
  return others.filter((one) => isEqual(Object.keys(one), Object.keys(truth)));
}

function withTypeOf(model: Part, message: Part): Part {
  const type = Object.entries(model).filter(([name]) => isTypeField(name));
  return { ...message, ...Object.fromEntries(type) };
}

/**
 * The fields whose values are in no signed content. If a node signs only a hash of its message,
 * those are all its fields, and most such lies are rejected.
 */
export function unsignedIn(memory: Memory, message: Part): Field<unknown>[] {
  const contents = signaturesOf(message).flatMap(({ value }) => [memory.signedBy(value) ?? []]);
  if (contents.length === 0) return [];
  const type = { path: 'type', name: 'type', value: message['type'] };
  // The signatures in a list vouch for themselves.
  const lists = listsOf(message).filter(({ value }) => signaturesOf(value).length === 0);
  const fields = [type, ...leavesOf(message), ...lists].filter(({ value }) => value !== null);
  return fields.filter(
    ({ name, value }) => !ownName(name).startsWith('$') && !holds(contents, value),
  );
}

/** A text may be the JSON of the fields, or may join them. */
function holds(content: unknown, value: unknown): boolean {
  if (isEqual(content, value)) return true;
  if (isObject(content)) return Object.values(content).some((item) => holds(item, value));
  if (typeof content !== 'string') return false;
  return content.includes(String(value)) || content.includes(JSON.stringify(value));
}
