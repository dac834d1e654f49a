/** What is kept of a cluster's programs between runs: their known steps, and idle instances. */
import { isDeepStrictEqual } from 'node:util';
import { emptyTick, Step, type Disk, type NameOf, type Tick } from '../machine/index.ts';
import { HeapWatch } from './heap.ts';
import { Emitters } from './held/emitters.ts';
import { Rejections } from './held/rejections.ts';
import { UncaughtReplays } from './held/uncaught-replay.ts';
import type { Instance } from './inside/instance.ts';
import type { StartOptions } from './inside/running.ts';

type Entry = Step<Tick>;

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
  /** Each instance has processed exactly the inputs up to its entry. */
  readonly parked = new Map<Entry, Instance>();
  private readonly maxInstances: number;
  /** The runs that have begun since a root was last reused. */
  private unrelatedRuns = 0;
  /** Describes the tick in progress, if it times out. */
  explainTimeout: (() => string) | null = null;
  readonly heap = new HeapWatch();
  readonly uncaught = {
    event: new UncaughtReplays(Emitters),
    rejection: new UncaughtReplays(Rejections),
  };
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
    for (const entry of this.parked.keys()) this.unpark(entry)?.dispose();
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
    const root = { startOptions, entry: new Step(emptyTick(this.nameOf)) };
    this.roots.set(key, [...candidates, root]);
    return root;
  }

  /** When the cache is full it is cleared, but runs in progress keep their entries. */
  add(before: Entry, tick: Tick): Entry {
    if (++this.entries >= MOST_ENTRIES) this.clear();
    return before.add(tick);
  }
  private clear(): void {
    this.entries = 0;
    this.roots.clear();
  }

  /**
   * Parks an instance at an entry. If there are too many, the least recently used is disposed of.
   */
  park(it: Instance, at: Entry): void {
    this.parked.set(at, it);
    if (this.parked.size <= this.maxInstances) return;
    const [oldest] = this.parked.keys() as Iterable<Entry> as [Entry];
    this.unpark(oldest)?.dispose();
  }
  /** Takes the instance that is parked at an entry; null if there is none. */
  unpark(at: Entry): Instance | null {
    const it = this.parked.get(at) ?? null;
    this.parked.delete(at);
    return it;
  }
}

function isSameDisk(a: Disk, b: Disk): boolean {
  return a.digest === b.digest && isDeepStrictEqual(a, b);
}
