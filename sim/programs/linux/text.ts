/**
 * Paths and arguments are any bytes to Linux, and strings here. In a name that is not UTF-8, each
 * byte above 127 becomes a character for private use, so that different names stay different.
 */
import { isUtf8 } from 'node:buffer';

const FIRST_ESCAPE = 0x10_fe00;
const [ESCAPE, SUSPECT] = [/[\u{10fe80}-\u{10feff}]/u, /[\ufffd\u{10fe80}-\u{10feff}]/u];

export function decodeText(bytes: Buffer): string {
  const text = bytes.toString();
  return SUSPECT.test(text) ? bytes.toString('latin1').split('/').map(decodeName).join('/') : text;
}

function decodeName(latin1: string): string {
  const bytes = Buffer.from(latin1, 'latin1');
  if (isUtf8(bytes) && !ESCAPE.test(bytes.toString())) return bytes.toString();
  return latin1.replaceAll(/[\x80-\xff]/g, (one) =>
    String.fromCodePoint(FIRST_ESCAPE + one.charCodeAt(0)),
  );
}

export function encodeText(text: string): Buffer {
  if (!ESCAPE.test(text)) return Buffer.from(text);
  const bytesOf = (one: string) =>
    ESCAPE.test(one) ? Buffer.of((one.codePointAt(0) as number) - FIRST_ESCAPE) : Buffer.from(one);
  return Buffer.concat(Array.from(text, bytesOf));
}
