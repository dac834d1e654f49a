/** Compares what a file has stored without its secrets with what a run has. */

const HIDDEN = /\$\{secret:[^}]*\}|\*\*\*/;

/** Whether the text has a reference or a mask. */
export const hasHidden = (text: string): boolean => HIDDEN.test(text);

/** A reference or a mask in `stored` matches any text, because secrets differ between machines. */
export function matchesHidden(stored: string, actual: string): boolean {
  const [first = '', ...between] = stored.split(HIDDEN);
  const last = between.pop();
  if (last === undefined) return stored === actual;
  if (!actual.startsWith(first)) return false;
  let at = first.length;
  for (const piece of between) {
    const found = actual.indexOf(piece, at);
    if (found < 0) return false;
    at = found + piece.length;
  }
  return actual.slice(at).endsWith(last);
}

/** Deep equality of plain data, with `matchesHidden` for its strings and keys. */
export function isSameButHidden(stored: unknown, actual: unknown): boolean {
  if (typeof stored === 'string' && typeof actual === 'string')
    return matchesHidden(stored, actual);
  if (typeof stored !== 'object' || typeof actual !== 'object' || !stored || !actual)
    return Object.is(stored, actual);
  const fields = new Map(Object.entries(stored));
  const hiddenKeys = [...fields.keys()].filter(hasHidden);
  const isStored = ([key, value]: [string, unknown]): boolean =>
    fields.has(key)
      ? isSameButHidden(fields.get(key), value)
      : hiddenKeys.some((one) => matchesHidden(one, key));
  const isThere = (key: string): boolean => hasHidden(key) || Object.hasOwn(actual, key);
  return Object.entries(actual).every(isStored) && [...fields.keys()].every(isThere);
}
