/** The container of a trace: a magic number, then frames, each with its length and its checksum. */
import portable from 'crc-32';

type Crc32 = (bytes: Uint8Array, before?: number) => number;

interface Host {
  readonly process?: { getBuiltinModule?(name: 'node:zlib'): { readonly crc32: Crc32 } };
}

/** A browser has no zlib. Node's gives the same values, and V8 need not compile it. */
const crc32: Crc32 =
  (globalThis as Host).process?.getBuiltinModule?.('node:zlib').crc32 ?? portable.buf;

/** As in PNG: a byte above 127, a name, and line endings that a text-mode copy would change. */
export const magic = Uint8Array.of(0x89, 0x53, 0x43, 0x48, 0x0d, 0x0a, 0x1a, 0x0a);

export const FrameType = { header: 1, start: 2, snapshot: 3, events: 4, footer: 5 } as const;
export type FrameType = (typeof FrameType)[keyof typeof FrameType];

export const frameNames: readonly string[] = [
  '',
  'header',
  'start',
  'snapshot',
  'events',
  'footer',
];

/** Bytes before a frame's payload: type (1), length of the payload (4), checksum (4). */
export const frameHead = 9;

/** One frame, ready to be written; `type` is one of `FrameType`, except in a page of the viewer. */
export function frame(type: number, payload: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(frameHead + payload.length);
  const view = new DataView(bytes.buffer);
  bytes[0] = type;
  view.setUint32(1, payload.length, true);
  bytes.set(payload, frameHead);
  view.setUint32(5, checksum(bytes, 0, bytes.length), true);
  return bytes;
}

/** The CRC-32 over type, length and payload of the frame that lies in [from, to). */
export function checksum(bytes: Uint8Array, from: number, to: number): number {
  const ofHead = crc32(bytes.subarray(from, from + 5));
  return crc32(bytes.subarray(from + frameHead, to), ofHead) >>> 0;
}
