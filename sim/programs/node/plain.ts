/** What programs observe and record, as the data that a trace can hold. */
import type { Plain } from '../../engine/index.ts';

/** Converts a value to plain data for a trace. Throws at the call site if that is impossible. */
export function plain(value: unknown, place: string, depth = 0): Plain {
  if (depth > 50) throw new TypeError(`${place} is too deep, or contains itself`);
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
      throw new TypeError(`${place} is a ${typeof value}, but observe() accepts only plain data`);
  }
}

function plainObject(value: object, place: string, depth: number): Plain {
  if ('toJSON' in value && typeof value.toJSON === 'function') {
    return plain((value.toJSON as () => unknown)(), place, depth + 1);
  }
  if (value instanceof Map) return plainObject(Object.fromEntries(value), place, depth);
  const list =
    value instanceof Set || ArrayBuffer.isView(value) ? [...(value as Set<unknown>)] : value;
  if (Array.isArray(list)) {
    return Object.freeze(list.map((one, i) => plain(one, `${place}[${i}]`, depth + 1)));
  }
  const fields = Object.entries(value).map(
    ([name, field]) => [name, plain(field, `${place}.${name}`, depth + 1)] as const,
  );
  return Object.freeze(Object.fromEntries(fields));
}
