/** String keys for states and operations, equal exactly when the plain data is equal. */

/** A key for plain data (objects, arrays, primitives); null for anything else (a Map, a class). */
export function plainKey(value: unknown): string | null {
  return keyOf(value, false);
}

/** Like `plainKey`, but an undefined field counts as absent, as after a copy through JSON. */
export function contentKey(value: unknown): string | null {
  return keyOf(value, true);
}

function keyOf(value: unknown, skipsUndefined: boolean): string | null {
  switch (typeof value) {
    case 'string':
      return `${value.length}"${value}`;
    case 'number':
    case 'boolean':
    case 'undefined':
      return String(value);
    case 'bigint':
      return `${value}n`;
    case 'object':
      return value === null ? 'null' : objectKey(value, skipsUndefined);
    default:
      return null;
  }
}

function objectKey(value: object, skipsUndefined: boolean): string | null {
  let key = '';
  if (Array.isArray(value)) {
    for (const member of value) {
      const text = keyOf(member, skipsUndefined);
      if (text === null) return null;
      key += `${text},`;
    }
    return `[${key}]`;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  // Objects made in a Jest test inherit from another realm's Object.prototype.
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return null;
  const names = Object.keys(value);
  if (!isSorted(names)) names.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  for (const name of names) {
    const member = (value as Record<string, unknown>)[name];
    if (skipsUndefined && member === undefined) continue;
    const text = keyOf(member, skipsUndefined);
    if (text === null) return null;
    key += `${name.length}:${name}=${text},`;
  }
  return `{${key}}`;
}

function isSorted(names: readonly string[]): boolean {
  for (let i = 1; i < names.length; i += 1) {
    if ((names[i - 1] ?? '') > (names[i] ?? '')) return false;
  }
  return true;
}
