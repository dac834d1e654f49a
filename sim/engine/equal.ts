/** Compares plain data. The order of an object's fields makes no difference. */

type Fields = Readonly<Record<string, unknown>>;

/** Deep equality. It skips the parts that the two values share. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length || Array.isArray(a) !== Array.isArray(b)) return false;
  const [one, other] = [a as Fields, b as Fields];
  return keys.every((key) => Object.hasOwn(b, key) && isEqual(one[key], other[key]));
}

/** JSON with sorted object keys, so that equal values give equal text. */
export function canonical(value: unknown): string {
  if (typeof value === 'bigint') return String(value);
  // A separate string for each of millions of numbers would take gigabytes.
  if (Array.isArray(value) && value.every(Number.isFinite)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  const members = entries.map(([name, member]) => `${JSON.stringify(name)}:${canonical(member)}`);
  return `{${members.join(',')}}`;
}
