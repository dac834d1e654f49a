/**
 * Opens a trace that this process has just recorded. Validating it would outlast the run itself.
 */
import { snapshotEvery, type Trace, type TraceFooter } from '../format.ts';
import type { TraceHeader, TraceStart } from '../format.ts';
import { FrameType, magic } from './container.ts';
import { listIn } from './paged.ts';
import { PAGED_FROM_BYTES, readFrame, readPaged, type ByteSource } from './read.ts';
import { unpack } from './unpack.ts';

/** Like `readPaged`, but from `fromBytes` on it verifies only the checksums. */
export function reopen(bytes: ByteSource, fromBytes = PAGED_FROM_BYTES): Trace | null {
  const frames = bytes.length < fromBytes ? [] : framesOf(bytes);
  if (frames.at(-1)?.type !== FrameType.footer) return readPaged(bytes, fromBytes).trace;
  const all = (wanted: FrameType) =>
    frames.filter(({ type }) => type === wanted).map(({ reread }) => reread);
  const only = (type: FrameType) => unpack(all(type)[0]?.() as Uint8Array);
  const footer = only(FrameType.footer) as TraceFooter;
  const snapshots = all(FrameType.snapshot);
  return {
    header: only(FrameType.header) as TraceHeader,
    start: only(FrameType.start) as TraceStart,
    snapshots: listIn(snapshots, snapshots.length, 1) as Trace['snapshots'],
    events: listIn(all(FrameType.events), footer.counters.events, snapshotEvery) as Trace['events'],
    footer,
  };
}

/** The frames before the first truncated or damaged one. */
function framesOf(bytes: ByteSource) {
  const frames = [];
  let frame = readFrame(bytes, magic.length);
  for (; typeof frame !== 'string'; frame = readFrame(bytes, frame.end)) {
    frames.push({ type: frame.type, reread: frame.reread });
  }
  return frames;
}
