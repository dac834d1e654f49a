/** Compares two worlds field by field, so that a field which is added later is compared too. */
import { isForkable } from '../../sim/engine/index.ts';

/** By class, the fields in which equal worlds may differ. */
const UNCOMPARED: Readonly<Record<string, readonly string[]>> = {
  // `config` has the clients of the first world. The others serve one event or one caller.
  Cluster: [
    'config',
    'nodeActions',
    'clientActions',
    'transport',
    'sender',
    'caller',
    'thrown',
    'observer',
  ],
  // A search attaches the watcher, and the index is built on demand.
  PendingEvents: ['watcher', 'index'],
  // Versions are unique in the process. Forks share `places`, and each reads only its own part.
  Object: ['logVersion', 'places'],
};

export function comparedFields(object: object): string[] {
  const uncompared = UNCOMPARED[object.constructor?.name] ?? [];
  return Object.keys(object).filter((field) => !uncompared.includes(field));
}

/** The path to the first difference, or null. */
export function difference(
  a: unknown,
  b: unknown,
  seen = new Map<object, object>(),
): string | null {
  if (Object.is(a, b) || (typeof a === 'function' && typeof b === 'function')) return null;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) {
    return `: ${String(a)} and ${String(b)}`;
  }
  if (seen.get(a) === b) return null;
  seen.set(a, b);
  if (a.constructor !== b.constructor) return ': different classes';
  if (ArrayBuffer.isView(a) && ArrayBuffer.isView(b)) {
    return Buffer.from(a.buffer).equals(Buffer.from(b.buffer)) ? null : ': different bytes';
  }
  if (a instanceof Map || a instanceof Set) return difference([...a], [...(b as typeof a)], seen);
  // The forks of a log or a table share an array, of which each reads only its own part.
  if ('toPlain' in a && isForkable(a) && isForkable(b)) {
    return difference(a.toPlain(), b.toPlain(), seen);
  }
  if (Object.keys(a).length !== Object.keys(b).length) return ': different fields';
  for (const field of comparedFields(a)) {
    const found = difference(Reflect.get(a, field), Reflect.get(b, field), seen);
    if (found !== null) return `.${field}${found}`;
  }
  return null;
}
