/**
 * Validates a MessagePack value before it is decoded: all lengths are within the bytes, the nesting
 * is bounded, and it holds only plain data.
 */

/** How deep values may be nested in a trace; writers refuse deeper ones. */
export const maxDepth = 100;

/** The only extension type: an array or object with strings that the library would change. */
export const ODD = 1;

/**
 * Returns null if the bytes are exactly one value, and otherwise the problem. `above` is their own
 * nesting depth.
 */
export function scan(bytes: Uint8Array, above = 0): string | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  /** The values that the innermost list or map still needs. `open` has the enclosing ones. */
  let left = 1;
  const open: number[] = [];
  let owed = 1;
  let at = 0;
  while (owed > 0) {
    if (at >= bytes.length) return 'the value ends too early';
    const tag = bytes[at] as number;
    const { head, body, items } = extentAt(view, at, tag);
    if (head === 0) return `byte 0x${tag.toString(16)} is not a valid type tag in a trace`;
    at += head + body;
    if (at > bytes.length) return 'the value ends too early';
    if (isExtension(tag)) {
      const inside = scan(bytes.subarray(at - body, at), above + open.length + 1);
      if (inside !== null) return inside;
    }
    owed += items - 1;
    // Every value takes a byte at least.
    if (owed > bytes.length - at) return 'a list or map claims more values than there are bytes';
    while (left === 0) left = open.pop() as number;
    left--;
    if (items > 0) {
      open.push(left);
      left = items;
    }
    if (above + open.length > maxDepth) return `values are nested more than ${maxDepth} deep`;
  }
  return at === bytes.length ? null : 'there are extra bytes after the value';
}

export function isString(tag: number): boolean {
  return (tag >= 0xa0 && tag <= 0xbf) || (tag >= 0xd9 && tag <= 0xdb);
}

function isExtension(tag: number): boolean {
  return (tag >= 0xc7 && tag <= 0xc9) || (tag >= 0xd4 && tag <= 0xd8);
}

interface Extent {
  /** Bytes of the tag and its length; 0: not allowed. */
  readonly head: number;
  /** Bytes of the content. */
  readonly body: number;
  /** Values that follow as content. */
  readonly items: number;
}

const forbidden: Extent = { head: 0, body: 0, items: 0 };

/** The extents of the tags that contain their own length. */
const short = Array.from({ length: 0xc0 }, (_, tag): Extent => {
  if (tag <= 0x7f) return { head: 1, body: 0, items: 0 };
  if (tag <= 0x8f) return { head: 1, body: 0, items: 2 * (tag & 0x0f) };
  if (tag <= 0x9f) return { head: 1, body: 0, items: tag & 0x0f };
  return { head: 1, body: tag & 0x1f, items: 0 };
});

export function extentAt(view: DataView, at: number, tag: number): Extent {
  return short[tag] ?? longExtent(view, at, tag);
}

function longExtent(view: DataView, at: number, tag: number): Extent {
  if (tag >= 0xe0) return { head: 1, body: 0, items: 0 };
  if (tag === 0xc0 || tag === 0xc2 || tag === 0xc3) return { head: 1, body: 0, items: 0 };
  if (tag === 0xca) return { head: 1, body: 4, items: 0 };
  if (tag === 0xcb) return { head: 1, body: 8, items: 0 };
  // Integers of 1, 2, 4 and 8 bytes, first unsigned, then signed.
  if (tag >= 0xcc && tag <= 0xd3) return { head: 1, body: 1 << ((tag - 0xcc) & 3), items: 0 };
  if (isExtension(tag)) {
    const width = tag < 0xd4 ? 1 << (tag - 0xc7) : 0;
    const type = at + 1 + width < view.byteLength ? view.getInt8(at + 1 + width) : 0;
    const length = width === 0 ? 1 << (tag - 0xd4) : lengthAt(view, at + 1, width);
    return type === ODD ? { head: 2 + width, body: length, items: 0 } : forbidden;
  }
  if (tag >= 0xd9 && tag <= 0xdb) {
    const width = 1 << (tag - 0xd9);
    return { head: 1 + width, body: lengthAt(view, at + 1, width), items: 0 };
  }
  if (tag >= 0xdc) {
    const width = tag & 1 ? 4 : 2;
    const length = lengthAt(view, at + 1, width);
    return { head: 1 + width, body: 0, items: tag >= 0xde ? 2 * length : length };
  }
  return forbidden;
}

/** An unsigned integer, or 0 beyond the end of the bytes, which the caller detects. */
function lengthAt(view: DataView, at: number, width: number): number {
  if (at + width > view.byteLength) return 0;
  if (width === 1) return view.getUint8(at);
  return width === 2 ? view.getUint16(at) : view.getUint32(at);
}
