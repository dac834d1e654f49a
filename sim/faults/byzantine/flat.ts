/**
 * Gives the messages of a class one layout, in which a record has its positions, its value and its
 * signature side by side. So `{ header: { view }, sender: { id, signature } }` becomes one record
 * with three fields. The name of a lifted field says where it came from, so `nested` undoes this.
 */
import { isPart, isRequest, holdsSignature, signatureOf, type Part } from './parts.ts';
import { isPosition, isSignature, isTypeField, LIFTED } from './structure.ts';

/** The names of the field that tells a signature's author. */
const AUTHOR = /id|key|sign|sender|replica|node|from|author|index|address/i;

type Entry = readonly [name: string, value: unknown];

const flatMessages = new WeakMap<object, Part>();
const flatParts = new WeakMap<object, object>();

/** The same object if the message is flat already. */
export function flattened(message: Part): Part {
  let flat = flatMessages.get(message);
  if (flat === undefined) flatMessages.set(message, (flat = flatRecord(message, true)));
  return flat;
}

export function nested<T>(value: T): T {
  if (Array.isArray(value)) return value.map(nested) as T;
  if (!isRecord(value)) return value;
  const record: Record<string, unknown> = {};
  for (const [name, item] of Object.entries(value)) {
    const path = name.split(LIFTED).filter((key, i) => i > 0 || key !== '' || name === '');
    const last = path.pop() as string;
    const around = path.reduce((outer, key) => (outer[key] ??= {}) as typeof outer, record);
    around[last] = nested(item);
  }
  return record as T;
}

/** In a flat message: a signature with its author, which vouches for the record around its list. */
export function isListedStamp(value: unknown): value is Part {
  return isPart(value) && Object.keys(value)[0]?.startsWith(LIFTED) === true;
}

/** A record of fields. Bytes, a `Map` and the like have a field `$`, and are one value. */
export function isRecord(value: unknown): value is Part {
  return isPart(value) && !isSignature(value) && !isRequest(value) && !('$' in value);
}

/** A record that has only a signature and its author. */
function isStamp(value: unknown): value is Part {
  if (!isRecord(value)) return false;
  const signer = signatureOf(value)?.signer;
  const others = Object.entries(value).filter(([, item]) => !isSignature(item));
  if (signer === undefined || Object.keys(value).length - others.length > 1) return false;
  const isAuthor = ([name, item]: Entry): boolean =>
    item === signer || (AUTHOR.test(name) && !holdsSignature(item) && !isRecord(item));
  return others.length <= 1 && others.every(isAuthor);
}

function flatValue(value: unknown): unknown {
  if (!Array.isArray(value) && !isRecord(value)) return value;
  let flat = flatParts.get(value);
  if (flat !== undefined) return flat;
  flat = Array.isArray(value) ? flatList(value) : flatRecord(value, false);
  flatParts.set(value, flat);
  return flat;
}

function flatList(list: readonly unknown[]): readonly unknown[] {
  const items = list.map((item) =>
    isStamp(item) ? Object.fromEntries(lifted(['', item])) : flatValue(item),
  );
  return items.every((item, i) => item === list[i]) ? list : items;
}

/** `isEnvelope`: it is the message, or all that the message wraps. */
function flatRecord(record: Part, isEnvelope: boolean): Part {
  const fields = Object.entries(record);
  const stamps = signatureOf(record) ? [] : fields.filter(([, value]) => isStamp(value));
  const isSigned = stamps.length > 0 || signatureOf(record) !== undefined;
  const mayWrap = isEnvelope && !isSigned;
  const hasHeader = positionsIn(record) === 0 && (isEnvelope || holdsSignature(record));
  const headers = hasHeader ? headersAmong(fields, mayWrap) : new Map<string, Part>();
  const flat = fields.flatMap((field): readonly Entry[] => {
    const [name, value] = field;
    if (stamps.includes(field)) return lifted(field);
    return headers.has(name) ? lifted([name, headers.get(name)]) : [[name, flatValue(value)]];
  });
  const isSame = flat.every(
    ([name, value]) => Object.hasOwn(record, name) && record[name] === value,
  );
  return isSame ? record : Object.fromEntries(flat);
}

/**
 * The records that say most about where a message belongs, flattened. A block may have a height
 * too, but a header also has a view or a type. A signed one is evidence, unless it is only wrapped.
 */
function headersAmong(fields: readonly Entry[], mayWrap: boolean): Map<string, Part> {
  const ranked = fields.flatMap(([name, value]) => {
    if (!isRecord(value) || isStamp(value)) return [];
    const flat = mayWrap ? flatRecord(value, true) : (flatValue(value) as Part);
    const isSigned = signatureOf(flat) !== undefined;
    if (isSigned && !mayWrap) return [];
    const rank = positionsIn(flat) + Number(isSigned) + Number(Object.keys(flat).some(isTypeField));
    return positionsIn(flat) > 0 ? [{ name, flat, rank }] : [];
  });
  const best = Math.max(...ranked.map(({ rank }) => rank));
  const headers = ranked.filter(({ rank }) => rank === best);
  return new Map(headers.map(({ name, flat }) => [name, flat]));
}

function positionsIn(record: Part): number {
  return Object.keys(record).filter((name) => typeof record[name] === 'number' && isPosition(name))
    .length;
}

function lifted([outer, record]: Entry): Entry[] {
  return Object.entries(record as Part).map(([name, value]) => [outer + LIFTED + name, value]);
}
