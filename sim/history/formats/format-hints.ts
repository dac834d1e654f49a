/** Why a text that looks like a history is none: what editors and spreadsheets do to one. */

const textHints = [
  [/^\s*$/, 'it is empty'],
  [/^\s*```/, 'delete the fence of the Markdown code block'],
  [/^\s*(?:\/[/*]|# )[^]*\n\s*[[{]/, 'delete the comment'],
  [/^\s*"[[{]|^.*[,;"]:?invoke[,;"]/, 'a spreadsheet has saved it as CSV; save it as plain text'],
] as const;

/** What is wrong only outside of strings. */
const jsonHints = [
  [/[“”„‘’]/, 'found a smart quote, write a straight one (")'],
  [/[\u00a0\u3000\u200b]/, 'found a non-breaking or invisible space'],
  [/[{,]\s*'/, 'found a single quote, write a double one (")'],
  [/:\s*-?(?:NaN|Infinity)\b/, 'JSON has no NaN or Infinity'],
] as const;

const LOOKED_AT = 1000;

/** The cause, to be put behind a message; '' when none is known. */
export function formatHint(text: string): string {
  const start = text.slice(0, LOOKED_AT);
  const bare = start.replaceAll(/"(?:[^"\\]|\\.)*"/g, '""');
  const isJson = /^\s*[[{]/.test(bare);
  const found = (isJson ? jsonHints : textHints).find(([pattern]) =>
    pattern.test(isJson ? bare : start),
  );
  return found === undefined ? '' : `: ${found[1]}`;
}
