/**
 * Opens a trace that this process has just recorded. Validating it would outlast the run itself.
 */
import { snapshotEvery, type Trace, type TraceFooter } from '../format.ts';
import type { SavedBy, StoryData, TraceHeader, TraceStart } from '../format.ts';
import { traceEncoder, unpack } from './codec.ts';
import { frame, frameHead, FrameType, magic } from './container.ts';
import { hasViolation } from '../origin.ts';
import { joinParts, type Sink } from './frames.ts';
import { listIn } from './paged.ts';
import { PAGED_FROM_BYTES, readFrame, readPaged, type ByteSource } from './read.ts';
import { expandSnapshot } from './shared-fields.ts';

/** Like `readPaged`, but from `fromBytes` on it verifies only the checksums. */
export function reopen(bytes: ByteSource, fromBytes = PAGED_FROM_BYTES): Trace | null {
  const frames = bytes.length < fromBytes ? [] : framesOf(bytes);
  if (frames.at(-1)?.type !== FrameType.footer) return readPaged(bytes, fromBytes).trace;
  const all = (wanted: FrameType) =>
    frames.filter(({ type }) => type === wanted).map(({ reread }) => reread);
  const only = (type: FrameType) => unpack(all(type)[0]?.() as Uint8Array);
  const footer = only(FrameType.footer) as TraceFooter;
  const header = only(FrameType.header) as TraceHeader;
  const payloads = all(FrameType.snapshot);
  const snapshots = listIn(payloads, payloads.length, 1) as Trace['snapshots'];
  return {
    header,
    start: only(FrameType.start) as TraceStart,
    snapshots: header.states === false ? snapshots.map(expandSnapshot) : snapshots,
    events: listIn(all(FrameType.events), footer.counters.events, snapshotEvery) as Trace['events'],
    footer,
  };
}

/** The same trace with this story in its footer, or with none. */
export function withStory(bytes: Uint8Array, story: StoryData | null): Uint8Array {
  // A story may have further fields, such as the appendix of a story of programs.
  const stored = story && {
    moments: story.moments,
    ending: story.ending,
    nodeIds: story.nodeIds,
    ...(story.needs && { needs: story.needs }),
  };
  return withFooter(bytes, (footer) => {
    const { story: _, ...rest } = footer;
    return stored ? { ...rest, story: stored } : rest;
  });
}

type Search = TraceFooter['search'];

/** The same trace with another record of the search that found its violation, or with none. */
export function withSearch(bytes: Uint8Array, change: (search: Search) => Search): Uint8Array {
  return withFooter(bytes, ({ search: before, ...rest }) => {
    const search = change(before);
    return search ? { ...rest, search } : rest;
  });
}

/** The same trace with a record of the test that saves it. */
export function withSavedBy(bytes: Uint8Array, savedBy: SavedBy): Uint8Array {
  return withFooter(bytes, (footer) => ({ ...footer, savedBy }));
}

/** Like `withSavedBy`, for a trace that is streamed frame by frame. A pass stays unchanged. */
export function addingSavedBy(sink: Sink, savedBy: SavedBy): Sink {
  return (part) => {
    const footer =
      part[0] === FrameType.footer && (unpack(part.subarray(frameHead)) as TraceFooter);
    if (!footer || !hasViolation(footer)) return sink(part);
    sink(frame(FrameType.footer, traceEncoder().encode({ ...footer, savedBy })));
  };
}

function withFooter(bytes: Uint8Array, change: (footer: TraceFooter) => TraceFooter): Uint8Array {
  const last = framesOf(bytes).at(-1);
  if (last?.type !== FrameType.footer) return bytes;
  const footer = traceEncoder().encode(change(unpack(last.reread()) as TraceFooter));
  return joinParts([bytes.subarray(0, last.start), frame(FrameType.footer, footer)]);
}

/** The frames before the first truncated or damaged one. */
function framesOf(bytes: ByteSource) {
  const frames = [];
  let one = readFrame(bytes, magic.length);
  for (; typeof one !== 'string'; one = readFrame(bytes, one.end)) {
    frames.push({ type: one.type, start: one.start, reread: one.reread });
  }
  return frames;
}
