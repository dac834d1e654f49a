/** JSON with support for bigints, which JSON.stringify rejects. */

/** Serializes plain data. With `isSorted`, object keys are sorted. */
export function toJson(value: unknown, isSorted = false): string {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map((member) => toJson(member, isSorted)).join(',')}]`;
  const entries = Object.entries(value).filter(([, member]) => member !== undefined);
  if (isSorted) entries.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  const members = entries.map(
    ([name, member]) => `${JSON.stringify(name)}:${toJson(member, isSorted)}`,
  );
  return `{${members.join(',')}}`;
}
