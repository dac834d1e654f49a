/** Keeps only the end of a trace that is too long to embed in a page. */
import { frameHead, FrameType, joinParts, magic } from '../../trace/index.ts';
import { walkFrames, type Frame } from './model/frames.ts';

/** The maximum number of embedded events. */
const EMBEDDED = 300_000;

/**
 * The last `most` events of a trace, and those back to the snapshot before them. A shorter trace is
 * returned unchanged. The bytes must come from a `Store`.
 */
export function lastEvents(bytes: Uint8Array, most = EMBEDDED): Uint8Array {
  const { frames } = walkFrames(bytes);
  const blocks = frames.filter(({ type }) => type === FrameType.events);
  const keep = Math.ceil(most / 500);
  if (blocks.length <= keep) return bytes;
  const { start: first } = blocks[blocks.length - keep] as Frame;
  const at = frames.findLastIndex(
    ({ type, start }) => type === FrameType.snapshot && start < first,
  );
  const parts = [magic, ...[...frames.slice(0, 2), ...frames.slice(at)].map(cut)];
  return joinParts(parts);

  function cut({ start, end }: { readonly start: number; readonly end: number }): Uint8Array {
    return bytes.subarray(start - frameHead, end);
  }
}
