/** Refuses a trace whose frames would exhaust the heap, because V8 would abort the process. */
import { frameHeads, FrameType, type ByteSource } from '../../trace/index.ts';
import { onDisk } from '../input/index.ts';
import { number, UsageError } from '../terminal/index.ts';

/** Decoded events take about this many times their bytes. */
const GROWTH = 5;
const MB = 1 << 20;

/** `kept`: how many frames of events the command holds at once. `computed` replaces the file. */
export function refuseLargeFrames(path: string, kept: number, computed?: ByteSource): void {
  const { getHeapStatistics } = process.getBuiltinModule('node:v8');
  const { heap_size_limit: limit, used_heap_size: used } = getHeapStatistics();
  const bytes = computed ?? onDisk(path, (limit - used) / GROWTH);
  if (bytes === null) return;
  const largest = frameHeads(bytes)
    .filter(({ type }) => type === FrameType.events)
    .toSorted((a, b) => b.length - a.length)
    .slice(0, kept);
  const needed = GROWTH * largest.reduce((sum, { length }) => sum + length, 0);
  if (used + needed <= limit) return;
  const neededMb = Math.ceil(needed / MB);
  throw new UsageError(
    `${path}: its events are so large that this export needs about ${number(neededMb)} MB ` +
      `of heap, and Node has ${number(Math.floor((limit - used) / MB))} MB left; ` +
      `run it with NODE_OPTIONS=--max-old-space-size=${2 * neededMb}`,
  );
}
