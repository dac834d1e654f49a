/** Hints for histories that an editor or a spreadsheet has damaged. */

const textHints = [
  [/^\s*$/, 'it is empty'],
  [/^\s*```/, 'delete the fence of the Markdown code block'],
  [/^\s*(?:\/[/*]|# )[^]*\n\s*[[{]/, 'delete the comment'],
  [/^\s*"[[{]|^.*[,;"]:?invoke[,;"]/, 'a spreadsheet has saved it as CSV; save it as plain text'],
] as const;

/** Characters and words that are invalid outside JSON strings. */
const jsonHints = [
  [/[“”„‘’]/, 'found a smart quote, write a straight one (")'],
  [/[\u00a0\u3000\u200b]/, 'found a non-breaking or invisible space'],
  [/[{,]\s*'/, 'found a single quote, write a double one (")'],
  [/:\s*-?(?:NaN|Infinity)\b/, 'JSON has no NaN or Infinity'],
] as const;

const LOOKED_AT = 1000;

/** A hint to append to an error message, or '' if none applies. */
export function formatHint(text: string): string {
  const start = text.slice(0, LOOKED_AT);
  if (start.includes('\0')) return ': found a zero byte, save the file as UTF-8';
  const bare = start.replaceAll(/"(?:[^"\\]|\\.)*"/g, '""');
  const isJson = /^\s*[[{]/.test(bare);
  const found = (isJson ? jsonHints : textHints).find(([pattern]) =>
    pattern.test(isJson ? bare : start),
  );
  return found === undefined ? '' : `: ${found[1]}`;
}
