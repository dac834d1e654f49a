/**
 * Caches the inputs of each program and the outputs that they caused. Runs with a common prefix
 * share these entries: a known input after a known history returns the recorded outputs, and the
 * program does not run.
 */
import { isDeepStrictEqual } from 'node:util';
import type { PlannedCall } from './inside/harsh.ts';
import type { AnyMessage, Effects, LogEvent, NodeId, Plain } from '../../engine/index.ts';
import type { Disk } from './disk/disk.ts';
import { StoredDisk } from './disk/stored.ts';
import { HeapWatch } from './heap.ts';
import type { Instance } from './inside/instance.ts';
import type { StartOptions } from './inside/running.ts';
import type { Datagram, End, HarshReport, Item, Segment, World } from './inside/part.ts';
import type { Note, Report } from './operations.ts';
import { NO_REQUESTS, type Request } from './requests.ts';

/** Everything that can happen to a program. */
export type Input =
  | { readonly kind: 'start' | 'wake' | 'synced' | 'hang up' }
  | { readonly kind: 'part'; readonly from: NodeId; readonly part: Segment }
  | { readonly kind: 'datagram'; readonly from: NodeId; readonly datagram: Datagram }
  | { readonly kind: 'stdin'; readonly text: string }
  | { readonly kind: 'health'; readonly url: string }
  | { readonly kind: 'ask'; readonly name: string; readonly given: readonly Plain[] }
  | { readonly kind: 'signal'; readonly name: string };

/** The node's two clocks, and the faults of its disk and DNS, when an input arrives. */
export interface Moment {
  readonly wall: number;
  readonly steady: number;
  readonly diskError: Instance['diskError'];
  readonly dns: Instance['dns'];
}

const diskErrors = { full: 'ENOSPC', failing: 'EIO' } as const;

/** `setupMs` is the duration of the setup. The wall clock of a run continues from there. */
export function momentOf(effects: Effects<AnyMessage, string>, setupMs = 0): Moment {
  const wall = effects.now();
  const refusal = effects.diskRefusal?.() ?? null;
  const diskError = refusal === null ? null : diskErrors[refusal];
  return {
    wall: wall + setupMs,
    steady: effects.monotonic?.() ?? wall,
    diskError,
    dns: effects.dns?.() ?? null,
  };
}

/** A chunk of a connection as the engine delivers it. */
interface PartMessage {
  readonly type: string;
  readonly stream: Omit<Segment, 'items' | 'got'>;
  readonly items: readonly Item[];
  readonly got: number;
  readonly givesUpMs?: number;
}

/** Names the event that delivers a chunk, after the protocol that the chunk speaks. */
type NameOf = (segment: Segment) => string;

/** An action that is visible outside the program. The order of actions is preserved. */
export type Act =
  | { readonly kind: 'part'; readonly to: NodeId; readonly message: PartMessage }
  | { readonly kind: 'datagram'; readonly to: NodeId; readonly datagram: Datagram }
  | { readonly kind: 'stdout'; readonly text: string }
  | { readonly kind: 'disk'; readonly synced: StoredDisk; readonly waiting: StoredDisk | null };

/** What a program did in one tick. */
export class Outputs implements World {
  readonly acts: Act[] = [];
  readonly said: string[] = [];
  /** Its standard error, byte for byte. */
  stderr = '';
  /** The operations that it started or finished as a client. */
  readonly notes: Note[] = [];
  readonly reports: Report[] = [];
  /** Whether it listens on `StartOptions.readyPort`. */
  isListening = false;
  hasServer = false;
  requests: readonly Request[] = NO_REQUESTS;
  /** When each `fetch` of a test's client began that has no response yet, on the steady clock. */
  openFetches: readonly number[] | undefined;
  /** The calls that a test's client has begun. */
  calls: readonly PlannedCall[] | undefined;
  /** The names that it has looked up, and that the cluster does not have. */
  unknownHosts: readonly string[] | undefined;
  readonly harsh: HarshReport[] = [];
  readonly logs: LogEvent[] = [];
  /** When its next timer is due; null if that has not changed. */
  wakeAt: number | null = null;
  end: End | null = null;
  shown: Readonly<Record<string, Plain>> | null = null;
  /** The digest of its disk after the tick. */
  diskDigest: number | null = null;
  /** If the tick never ends, the message that locates the loop. */
  endless: string | null = null;
  /** The first unsupported call that the program made, in this tick or before. */
  refused: string | null = null;

  private readonly nameOf: NameOf;

  constructor(nameOf: NameOf) {
    this.nameOf = nameOf;
  }
  send(to: NodeId, segment: Segment): void {
    const { key, up, reset, items, got, givesUpMs } = segment;
    const stream = reset === true ? { key, up, reset } : { key, up };
    const type = this.nameOf(segment);
    const message = { type, stream, items, got, ...(givesUpMs !== undefined && { givesUpMs }) };
    this.acts.push({ kind: 'part', to, message });
  }
  sendDatagram(to: NodeId, datagram: Datagram): void {
    this.acts.push({ kind: 'datagram', to, datagram });
  }
  persist(afterSync: Disk, beforeSync: Disk | null): void {
    const synced = new StoredDisk(afterSync);
    this.acts.push({ kind: 'disk', synced, waiting: beforeSync && new StoredDisk(beforeSync) });
  }
  wake(at: number): void {
    this.wakeAt = at;
  }
  print(stream: string, text: string, end = '\n'): void {
    if (stream === 'stderr') this.stderr += text + end;
    this.said.push(text);
  }
  pipe(text: string): void {
    this.acts.push({ kind: 'stdout', text });
  }
  ended(end: End): void {
    this.end = end;
  }
  observe(view: Readonly<Record<string, Plain>>): void {
    this.shown = view;
  }
  note(note: Note): void {
    this.notes.push(note);
  }
  report(report: Report): void {
    this.reports.push(report);
  }
  lacksHost(hostname: string): void {
    this.unknownHosts = [...(this.unknownHosts ?? []), hostname];
  }
  reportHarsh(report: HarshReport): void {
    this.harsh.push(report);
  }
  log(event: LogEvent): void {
    this.logs.push(event);
  }
}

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
