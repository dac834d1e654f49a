/** What programs observe and record, as the data that a trace can hold. */
import { types } from 'node:util';
import type { Plain } from '../../engine/index.ts';
import { contentOf, distinctEntries, expectContentInFields, UncopyableError } from './content.ts';

/** The field of an observation that holds why `observe` has refused a value. */
export const UNOBSERVABLE = 'schism.unobservable';

/** A refusal is observed in place of the view, because the program might catch an error. */
export function observed(view: unknown): Readonly<Record<string, Plain>> {
  try {
    return plain(view, 'observed') as Readonly<Record<string, Plain>>;
  } catch (error) {
    if (!(error instanceof UncopyableError)) throw error;
    return { [UNOBSERVABLE]: error.message };
  }
}

/** Converts a value to plain data for a trace. Throws at the call site if that is impossible. */
export function plain(value: unknown, place: string, depth = 0): Plain {
  if (depth > 50) throw new UncopyableError(`${place} is too deep, or contains itself`);
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return Number.isFinite(value) ? value : String(value);
    case 'bigint':
      return String(value);
    case 'undefined':
      return null;
    case 'object':
      return value === null ? null : plainObject(value, place, depth);
    default:
      throw new UncopyableError(
        `${place} is a ${typeof value}, but observe() accepts only plain data`,
      );
  }
}

function plainObject(value: object, place: string, depth: number): Plain {
  const content = at(place, () => contentOf(value));
  if (content !== value) return plain(content, place, depth + 1);
  if (types.isMap(value)) {
    const entries = [...value].map(([key, item]) => [keyText(key, place, depth), item] as const);
    return plainFields(
      at(place, () => distinctEntries(entries)),
      place,
      depth,
    );
  }
  const list = itemsOf(value);
  if (list !== null) {
    return Object.freeze(list.map((one, i) => plain(one, `${place}[${i}]`, depth + 1)));
  }
  const entries = Object.entries(value);
  at(place, () => expectContentInFields(value, entries.length, depth > 0));
  return plainFields(entries, place, depth);
}

function plainFields(
  entries: readonly (readonly [string, unknown])[],
  place: string,
  depth: number,
): Plain {
  const fields = entries.map(
    ([name, field]) => [name, plain(field, `${place}.${name}`, depth + 1)] as const,
  );
  return Object.freeze(Object.fromEntries(fields));
}

function itemsOf(value: object): unknown[] | null {
  if (Array.isArray(value)) return value;
  if (types.isSet(value) || types.isTypedArray(value)) return [...value];
  if (types.isAnyArrayBuffer(value)) return [...new Uint8Array(value)];
  if (!types.isDataView(value)) return null;
  return [...new Uint8Array(value.buffer, value.byteOffset, value.byteLength)];
}

/** As property names, all objects would be the one key `[object Object]`. */
function keyText(key: unknown, place: string, depth: number): string {
  if (typeof key !== 'object' || key === null) return String(key);
  const data = plain(key, `a key of ${place}`, depth + 1);
  return typeof data === 'string' ? data : JSON.stringify(data);
}

/** Adds the place of a value to its refusal. */
function at<Result>(place: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw error instanceof UncopyableError
      ? new UncopyableError(`${place}: ${error.message}`)
      : error;
  }
}
