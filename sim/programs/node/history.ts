/**
 * Caches the inputs of each program and the outputs that they caused. Runs with a common prefix
 * share these entries: a known input after a known history returns the recorded outputs, and the
 * program does not run.
 */
import { isDeepStrictEqual } from 'node:util';
import { Outputs, type Disk, type Input, type Moment, type NameOf } from '../machine/index.ts';
import { HeapWatch } from './heap.ts';
import type { Instance } from './inside/instance.ts';
import type { StartOptions } from './inside/running.ts';

export interface Entry {
  /** Null for the root, before the first input. */
  readonly before: Entry | null;
  readonly number: number;
  readonly input: Input;
  readonly moment: Moment;
  readonly outputs: Outputs;
  /** The entries that followed this one, in all runs so far. */
  readonly next: Entry[];
  /** The instance that has processed exactly the inputs up to this entry. */
  it: Instance | null;
  /** Two hashes of all inputs up to here, computed on demand. */
  lanes: readonly [number, number] | null;
}

const NEVER: Moment = { wall: 0, steady: 0, diskError: null, dns: null };

export function entryOf(
  before: Entry | null,
  input: Input,
  moment: Moment,
  outputs: Outputs,
): Entry {
  const number = before === null ? 0 : before.number + 1;
  return { before, number, input, moment, outputs, next: [], it: null, lanes: null };
}

/** The cached entry for this input at this moment, or null. */
export function findCached({ next }: Entry, input: Input, moment: Moment): Entry | null {
  for (const entry of next) {
    const { wall, steady, diskError, dns } = entry.moment;
    const isSameTime = steady === moment.steady && wall === moment.wall && isSame(dns, moment.dns);
    if (isSameTime && diskError === moment.diskError && isSame(entry.input, input)) return entry;
  }
  return null;
}

/** Deep equality of plain data. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  const [first, second] = [a, b] as Record<string, unknown>[] as [
    Record<string, unknown>,
    Record<string, unknown>,
  ];
  return keys.every((key) => key in second && isSame(first[key], second[key]));
}

/** The number of entries after which the cache is cleared. Each may take hundreds of bytes. */
const MOST_ENTRIES = 50_000;
/**
 * The number of idle instances that are kept, because a later run may continue from their state.
 */
const SPARE_INSTANCES = 200;
/** The cache is also cleared after this many runs in a row that have found nothing in it. */
const UNRELATED_RUNS = 2;

interface Root {
  readonly startOptions: StartOptions;
  readonly entry: Entry;
}

/** The histories of one cluster's programs, over all of its runs. */
export class TickCache {
  private readonly roots = new Map<string, Root[]>();
  private entries = 0;
  private readonly parked = new Set<Entry>();
  private readonly maxInstances: number;
  /** The runs that have begun since a root was last reused. */
  private unrelatedRuns = 0;
  /** Describes the tick in progress, if it times out. */
  explainTimeout: (() => string) | null = null;
  readonly heap = new HeapWatch();
  readonly nameOf: NameOf;
  /** The programs that have read the stack of an error in any run. */
  readonly stackReaders = new Set<StartOptions['program']>();

  constructor(nodes: number, nameOf: NameOf) {
    this.nameOf = nameOf;
    this.maxInstances = 2 * nodes + SPARE_INSTANCES;
  }

  /**
   * A search gives each run a new seed, so its runs share no entry. If they were kept, the
   * garbage collector would have to copy them all.
   */
  beginRun(): void {
    if (++this.unrelatedRuns <= UNRELATED_RUNS) return;
    this.unrelatedRuns = 1;
    this.clear();
    for (const entry of this.parked) this.unpark(entry)?.dispose();
  }

  /** The root entry of an incarnation. Incarnations with the same start options share it. */
  begin(startOptions: StartOptions): Root {
    const { id, incarnation, seed, harsh } = startOptions;
    const key = `${id} ${incarnation} ${seed} ${JSON.stringify(harsh)}`;
    const candidates = this.roots.get(key) ?? [];
    const found = candidates.find(
      (root) =>
        root.startOptions.program === startOptions.program &&
        isSameDisk(root.startOptions.disk, startOptions.disk),
    );
    if (found !== undefined) {
      this.unrelatedRuns = 0;
      return found;
    }
    const root = {
      startOptions,
      entry: entryOf(null, { kind: 'start' }, NEVER, new Outputs(this.nameOf)),
    };
    this.roots.set(key, [...candidates, root]);
    return root;
  }

  /**
   * Caches an entry. When the cache is full it is cleared, but runs in progress keep their entries.
   */
  add(entry: Entry): void {
    entry.before?.next.push(entry);
    if (++this.entries >= MOST_ENTRIES) this.clear();
  }
  private clear(): void {
    this.entries = 0;
    this.roots.clear();
  }

  /**
   * Parks an instance at an entry. If there are too many, the least recently used is disposed of.
   */
  park(it: Instance, at: Entry): void {
    at.it = it;
    this.parked.add(at);
    if (this.parked.size <= this.maxInstances) return;
    const [oldest] = this.parked as Iterable<Entry> as [Entry];
    this.unpark(oldest)?.dispose();
  }
  /** Takes the instance that is parked at an entry; null if there is none. */
  unpark(at: Entry): Instance | null {
    const { it } = at;
    if (it === null) return null;
    at.it = null;
    this.parked.delete(at);
    return it;
  }
}

function isSameDisk(a: Disk, b: Disk): boolean {
  return a.digest === b.digest && isDeepStrictEqual(a, b);
}
