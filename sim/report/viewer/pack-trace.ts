/** Packs a trace for a page: blocks of events as columns, and few of its snapshots. */
import {
  frame,
  frameHead,
  FrameType,
  joinParts,
  magic,
  traceDecoder,
  traceEncoder,
  type TraceEvent,
} from '../../trace/index.ts';
import { packedEvents, walkFrames } from './model/frames.ts';
import { packBlock, unpackBlock, type PackedBlock } from './model/packed/pack.ts';

/** One snapshot in this many is kept. The page recomputes the others while it scans. */
const APART = 40;

/**
 * Packs a valid trace into about a quarter of its size. Returns the trace unchanged if its
 * events would not unpack byte for byte, for example because their fields are in another order.
 */
export function packTrace(bytes: Uint8Array): Uint8Array {
  const { frames } = walkFrames(bytes);
  const lastSnapshot = frames.findLastIndex(({ type }) => type === FrameType.snapshot);
  const parts: Uint8Array[] = [magic];
  let snapshots = 0;
  for (const [i, one] of frames.entries()) {
    if (one.type === FrameType.events) {
      const packed = packedFrame(bytes.subarray(one.start, one.end));
      if (packed === null) return bytes;
      parts.push(packed);
    } else if (one.type !== FrameType.snapshot || isKept(snapshots++, i)) {
      parts.push(bytes.subarray(one.start - frameHead, one.end));
    }
  }
  return joinParts(parts);

  // Keep the last snapshot, because a page opens at the violation, which is at the end.
  function isKept(number: number, i: number): boolean {
    return number % APART === 0 || i === lastSnapshot;
  }
}

function packedFrame(payload: Uint8Array): Uint8Array | null {
  const encoder = traceEncoder();
  const block = packBlock(traceDecoder().decode(payload) as TraceEvent[]);
  const bytes = encoder.encode(block);
  const back = unpackBlock(traceDecoder().decode(bytes) as PackedBlock);
  return Buffer.compare(encoder.encode(back), payload) === 0 ? frame(packedEvents, bytes) : null;
}
