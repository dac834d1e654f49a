/** Opens a trace that this process has just recorded: to check it takes longer than its run. */
import { snapshotEvery, type Trace, type TraceFooter } from '../format.ts';
import type { TraceHeader, TraceStart } from '../format.ts';
import { FrameType, magic } from './container.ts';
import { listIn } from './paged.ts';
import { PAGED_FROM_BYTES, readFrame, readPaged } from './read.ts';
import { unpack } from './unpack.ts';

/** What `readPaged` gives; but of a file of `fromBytes` or more only the checksums are checked. */
export function reopen(bytes: Uint8Array, fromBytes = PAGED_FROM_BYTES): Trace | null {
  const frames = bytes.length < fromBytes ? [] : framesOf(bytes);
  if (frames.at(-1)?.type !== FrameType.footer) return readPaged(bytes, fromBytes).trace;
  const all = (wanted: FrameType) =>
    frames.filter(({ type }) => type === wanted).map(({ payload }) => payload);
  const only = (type: FrameType) => unpack(all(type)[0] as Uint8Array);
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

/** Up to the first that is cut off or damaged. */
function framesOf(bytes: Uint8Array) {
  const frames = [];
  let frame = readFrame(bytes, magic.length);
  for (; typeof frame !== 'string'; frame = readFrame(bytes, frame.end)) frames.push(frame);
  return frames;
}
