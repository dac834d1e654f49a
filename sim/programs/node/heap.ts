/**
 * Programs share the heap of this process, and Node aborts when it is full. So the heap is checked
 * between ticks, and a run ends while there is still enough memory to report it.
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { realMs } from '../../support/io/index.ts';

const MB = 1024 * 1024;
/** Node's limit includes the young generation, which holds no long-lived objects. */
const YOUNG = 200 * MB;
/** Real milliseconds between two checks. A check after every short tick would slow runs down. */
const PAUSE = 2;
/** The share of the limit that a test may use, however full the heap was before it. */
const LEAST_SHARE = 0.1;

const { heap_size_limit: whole } = getHeapStatistics();
/** The limit in bytes, for all objects and for the buffers of the test. */
export const heap = { most: Math.max(whole / 2, 0.8 * (whole - YOUNG)) };

let usedThen = 0;

export function used(): number {
  const { used_heap_size: objects, external_memory: buffers } = getHeapStatistics();
  return objects + buffers;
}

export function usedByBuffers(): number {
  return getHeapStatistics().external_memory;
}

export const usedAfterLastTick = (): number => usedThen;

export function usedAfterCollecting(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  // Buffers count as free only after a second collection.
  collect();
  collect();
  return used();
}

/** Tracks which nodes of a cluster made the heap grow. */
export class HeapWatch {
  private readonly grown = new Map<string, number>();
  private checkedAt = 0;
  /** The live bytes after the last collection that got below the limit. */
  private alive = 0;
  /** What the process held before the nodes ran. Both fall as its garbage is collected. */
  private buffersBefore = usedByBuffers();
  private objectsBefore = used() - this.buffersBefore;

  /** Buffers lie outside Node's limit, so those that exist by now take nothing from a run. */
  beginRun(): void {
    this.buffersBefore = usedByBuffers();
  }

  /** Call this after each tick. Returns an error message if the heap is nearly full, else null. */
  afterTick(id: string): string | null {
    const now = realMs();
    if (now - this.checkedAt < PAUSE) return null;
    this.checkedAt = now;
    const bytes = used();
    const growth = usedThen === 0 ? 0 : Math.max(0, bytes - usedThen);
    this.grown.set(id, (this.grown.get(id) ?? 0) + growth);
    usedThen = bytes;
    // The margin keeps a heap just below the limit from being collected after every tick.
    if (bytes <= Math.max(this.limit(), this.alive + heap.most / 20)) return null;
    usedThen = usedAfterCollecting();
    const fits = usedThen <= this.limit();
    this.alive = fits ? usedThen : 0;
    if (fits) return null;
    const [largest] = [...this.grown].reduce((a, b) => (b[1] > a[1] ? b : a));
    return (
      `the run needs more than ${Math.round(heap.most / MB)} MB of memory, the limit in this ` +
      `process, and ${largest} has allocated most: look for a leak, shorten the duration, or ` +
      'raise the limit with NODE_OPTIONS=--max-old-space-size=<MB>'
    );
  }

  /** The most that `used` may return. */
  private limit(): number {
    const { used_heap_size: objects, external_memory: buffers } = getHeapStatistics();
    this.objectsBefore = Math.min(this.objectsBefore, objects);
    this.buffersBefore = Math.min(this.buffersBefore, buffers);
    return this.buffersBefore + Math.max(heap.most, this.objectsBefore + LEAST_SHARE * heap.most);
  }
}
