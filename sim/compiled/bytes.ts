/** Bytes as plain data: a string with one character for each, cheap to share, hash and record. */

export type Bytes = string;

const isAscii = (text: string) => !/[\x80-\uffff]/.test(text);

/** Reads ranges of a buffer. Uses Node's `latin1Slice` if available, which is much faster. */
export function bytesReader(buffer: ArrayBufferLike): (from: number, to: number) => Bytes {
  if (typeof Buffer === 'function') {
    const view: Buffer & { latin1Slice?(from: number, to: number): Bytes } = Buffer.from(buffer);
    if (view.latin1Slice !== undefined) return view.latin1Slice.bind(view);
  }
  const view = new Uint8Array(buffer);
  return (from, to) => Array.from(view.subarray(from, to), (b) => String.fromCharCode(b)).join('');
}

export function fromText(text: string): Bytes {
  if (isAscii(text)) return text;
  const { buffer, length } = new TextEncoder().encode(text);
  return bytesReader(buffer)(0, length);
}

export function toText(bytes: Bytes): string {
  if (isAscii(bytes)) return bytes;
  return new TextDecoder().decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

/** Text for one line of a report: without control characters, and of bounded length. */
export function toLine(bytes: Bytes, most = 500): string {
  return toText(bytes.slice(0, most))
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim();
}

/** Shows printable ASCII as text, and anything else in hexadecimal. */
export function showBytes(bytes: Bytes): string {
  const hex = (byte: string) => byte.charCodeAt(0).toString(16).padStart(2, '0');
  const text = /^[ -~]*$/.test(bytes) ? bytes : `0x${Array.from(bytes.slice(0, 40), hex).join('')}`;
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}
