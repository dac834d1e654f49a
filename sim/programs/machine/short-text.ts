/** Shows bytes as one short line of text. */

const decoder = new TextDecoder('utf-8', { fatal: true });

/** Decodes a latin1 string of bytes as UTF-8, on one line. Returns null for binary data. */
export function textOf(bytes: string): string | null {
  if (/^[\x20-\x7e]*$/.test(bytes)) return bytes;
  let text: string;
  try {
    text = decoder.decode(Buffer.from(bytes, 'latin1'));
  } catch {
    return null;
  }
  return /[^\P{C}\s]/u.test(text) ? null : text.replaceAll(/\s+/g, ' ').trim();
}

export function bytesText(length: number): string {
  return length === 1 ? '1 byte' : `${length} bytes`;
}

/** The text on one line, cut to `most` characters. Binary data is shown as its length. */
export function shortText(bytes: string, most: number): string {
  const text = textOf(bytes);
  if (text === null) return bytesText(bytes.length);
  return cut(text, most);
}

export function cut(text: string, most: number): string {
  if (text.length <= most) return text;
  // Do not split a surrogate pair.
  return `${text
    .slice(0, most)
    .replace(/[\uD800-\uDBFF]$/, '')
    .trimEnd()}…`;
}
