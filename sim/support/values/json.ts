/** Reads JSON from programs in other languages, whose integers may have 64 bits. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

const isLong = (token: string) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));

/** The integers of a JSON text that `parseJson` turns into strings. */
export const longIntegersIn = (text: string): string[] =>
  /\d{16}/.test(text) ? (text.match(TOKEN) ?? []).filter(isLong) : [];

/**
 * An integer that a number cannot hold becomes a string of `mark` and its digits. Rounding would
 * make different ids equal.
 */
export function parseJson(text: string, mark = ''): unknown {
  const rounded: unknown = JSON.parse(text);
  if (!/\d{16}/.test(text)) return rounded;
  const exact = (token: string) => (isLong(token) ? JSON.stringify(mark + token) : token);
  return JSON.parse(text.replaceAll(TOKEN, exact));
}
