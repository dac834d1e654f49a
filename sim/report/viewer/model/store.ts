/**
 * A trace in the page's memory: the file's bytes, columns for all events, and blocks of 500 events
 * that are decoded on demand. A million events fit this way; as objects they would not.
 */
import type { Panel } from '../../../engine/index.ts';
import {
  expandSnapshot,
  FrameType,
  readFrame,
  readPaged,
  stateAfterAll,
  unpack,
  writeTrace,
  type ClusterState,
  type Snapshot,
  type TracedViolation,
  type TraceEvent,
  type TraceFooter,
  type TraceHeader,
  type TraceStart,
} from '../../../trace/index.ts';
import { emptyColumns, fillColumns, Stems, type Columns } from './columns.ts';
import { hasValidChecksum, walkFrames, type Frame } from './frames.ts';
import { RunSummary } from './run-summary.ts';
import { panelFor } from './panel.ts';

/** How many decoded blocks are cached. */
const KEPT = 48;

interface Block {
  /** The index of its first event. */
  readonly first: number;
  readonly frame: Frame;
}

export class Store {
  /** `isComputed`: the states come from running the seed again. */
  readonly header: TraceHeader & { readonly isComputed?: true };
  readonly start: TraceStart;
  /** How the protocol's states are shown. */
  readonly panel: Panel;
  readonly footer: TraceFooter | null;
  /** The file, or the usable prefix of a damaged file. */
  readonly bytes: Uint8Array;
  /** Events before this one are not in the file: it is a window of a longer run. */
  readonly first: number;
  /** One more than the index of the last event. */
  readonly count: number;
  readonly columns: Columns;
  readonly stems = new Stems();
  /** Collected during the scan: spans of roles, faults, operations. */
  readonly summary: RunSummary;
  /** Microseconds: when the last event happens. */
  readonly endAt: number;
  /** Events before this one have been scanned. `scan` processes the rest in time slices. */
  scanned: number;
  private readonly blocks: readonly Block[];
  /** In run order. `first` is the event after the snapshot. */
  private readonly snapshots: readonly Block[];
  /** The states after every `stride` scanned events. Only for traces with few snapshots. */
  private readonly made: ClusterState[] = [];
  /** It grows with the cluster, because each of `made` copies the nodes that have changed. */
  private readonly stride: number;
  private lastRead: { readonly frame: Frame; readonly snapshot: Snapshot } | null = null;
  private readonly decoded = new Map<number, readonly TraceEvent[]>();

  /** The bytes must be a valid trace or a prefix of one. `openStore` ensures that. */
  constructor(bytes: Uint8Array, frames: readonly Frame[]) {
    this.bytes = bytes;
    const [header, start] = frames as [Frame, Frame];
    const last = frames.at(-1) as Frame;
    this.header = this.decode(header) as TraceHeader;
    this.start = this.decode(start) as TraceStart;
    this.footer = last.type === FrameType.footer ? (this.decode(last) as TraceFooter) : null;
    const isSnapshot = ({ type }: Frame) => type === FrameType.snapshot;
    const [beginning] = frames.filter(isSnapshot) as [Frame];
    this.first = this.snapshotIn(beginning).index + 1;
    this.stride = BLOCK * Math.ceil(this.header.nodes.length / 50);
    // All blocks but the last are full (docs/trace-format.md).
    const blocks: Block[] = [];
    const snapshots: Block[] = [];
    for (const frame of frames) {
      const block = { first: this.first + blocks.length * BLOCK, frame };
      if (isSnapshot(frame)) snapshots.push(block);
      else if (frame.type === FrameType.events) blocks.push(block);
    }
    this.blocks = blocks;
    this.snapshots = snapshots;
    const tail = this.blocks.at(-1);
    const last500 = tail === undefined ? [] : this.eventsOf(tail.frame);
    this.count = (tail?.first ?? this.first) + last500.length;
    this.endAt = last500.at(-1)?.at ?? 0;
    this.columns = emptyColumns(this.count);
    this.scanned = this.first;
    const initial = this.snapshotAt(this.first - 1);
    this.panel = panelFor(this.header.protocol, initial.nodes.find(({ state }) => state)?.state);
    this.summary = new RunSummary(this.header, this.panel, initial);
  }

  /** Scans blocks until `isEnough` returns true. Returns whether the whole trace is scanned. */
  scan(isEnough: () => boolean = () => false): boolean {
    while (this.scanned < this.count) {
      const events = this.blockOf(this.scanned);
      for (const event of events) {
        fillColumns(this.columns, this.stems, event);
        this.summary.add(event);
        this.scanned = event.index + 1;
      }
      if (this.snapshots.length < this.blocks.length) this.makeSnapshot();
      if (isEnough()) break;
    }
    return this.scanned >= this.count;
  }

  /** An event; it must be in [first, count). */
  event(index: number): TraceEvent {
    return this.blockOf(index)[(index - this.first) % BLOCK] as TraceEvent;
  }

  /** The events of [from, to), decoded. */
  slice(from: number, to: number): TraceEvent[] {
    return [...this.between(from, to)];
  }

  /** The last available snapshot that includes no event after `index`. */
  snapshotAt(index: number): Snapshot {
    const block = Math.max(0, Math.floor((index + 1 - this.first) / this.stride));
    const made = Math.min(block, this.made.length - 1);
    const madeFirst = this.first + made * this.stride;
    const found = this.snapshots.findLast(({ first }) => first <= index + 1) ?? this.snapshots[0];
    const { first, frame } = found as Block;
    const nodes = made < 0 || first >= madeFirst ? undefined : this.made[made];
    if (nodes !== undefined) return { index: madeFirst - 1, nodes: [...nodes] };
    return this.snapshotIn(frame);
  }

  /** The states after the events of [from, to), given those before them. */
  advance(state: ClusterState, from: number, to: number): ClusterState {
    if (this.header.states === false) return state;
    return stateAfterAll(state, this.between(from, to)) ?? state;
  }

  /** The violation found in an event or at the end of the run, or null. */
  get violation(): TracedViolation | null {
    // The store may end before the run does.
    if (this.footer?.counters.events === this.count) return this.footer.violation;
    return this.count > this.first ? (this.event(this.count - 1).violation ?? null) : null;
  }

  private blockOf(index: number): readonly TraceEvent[] {
    const number = Math.floor((index - this.first) / BLOCK);
    let events = this.decoded.get(number);
    if (events === undefined) {
      events = this.eventsOf((this.blocks[number] as Block).frame);
      if (this.decoded.size >= KEPT) {
        for (const oldest of this.decoded.keys()) {
          this.decoded.delete(oldest);
          break;
        }
      }
      this.decoded.set(number, events);
    }
    return events;
  }

  private eventsOf(frame: Frame): TraceEvent[] {
    return this.decode(frame) as TraceEvent[];
  }

  private *between(from: number, to: number): Generator<TraceEvent> {
    for (let index = from; index < to; index++) yield this.event(index);
  }

  private snapshotIn(frame: Frame): Snapshot {
    if (this.lastRead?.frame !== frame) {
      this.lastRead = { frame, snapshot: expandSnapshot(this.decode(frame) as Snapshot) };
    }
    return this.lastRead.snapshot;
  }

  /** Saves the states after a stride that was just scanned. */
  private makeSnapshot(): void {
    const { made, scanned, stride, first } = this;
    if ((scanned - first) % stride !== 0) return;
    if (made.length === 0) made.push(this.snapshotAt(first - 1).nodes);
    made.push(this.advance(made.at(-1) as ClusterState, scanned - stride, scanned));
  }

  private decode({ start, end }: Frame): unknown {
    return unpack(this.bytes.subarray(start, end));
  }
}

/** Events in a block: `snapshotEvery` of the format. */
const BLOCK = 500;

/** A damaged file with at least this many valid frames is trusted as far as its checksums match. */
const LONG = 40;

export interface OpenedStore {
  readonly store: Store | null;
  /** An error message, or null. */
  readonly problem: string | null;
}

/**
 * Opens any file, and a damaged one up to the damage. Never throws. `isChecked` skips the
 * checksums: they were verified when the trace was embedded, and gzip has its own.
 */
export function openStore(bytes: Uint8Array, isChecked = false): OpenedStore {
  const { frames, isWhole } = walkFrames(bytes);
  const broken = isChecked ? -1 : frames.findIndex((frame) => !hasValidChecksum(bytes, frame));
  const valid = broken < 0 ? frames : frames.slice(0, broken);
  if (hasOrder(valid)) {
    if (isChecked || (isWhole && broken < 0))
      return { store: new Store(bytes, valid), problem: null };
    const { type, end } = valid.at(-1) as Frame;
    const damage = valid.length < LONG || type === FrameType.footer ? null : readFrame(bytes, end);
    if (typeof damage === 'string') {
      const store = new Store(bytes.subarray(0, end), valid);
      return { store, problem: `${damage}; ${store.count} events can be used` };
    }
  }
  const { trace, problem } = readPaged(bytes);
  if (trace === null) return { store: null, problem };
  const usable = writeTrace({ ...trace, footer: trace.footer });
  return { store: new Store(usable, walkFrames(usable).frames), problem };
}

/** Checks the frame order that `Store` relies on. Valid checksums do not guarantee it. */
function hasOrder(frames: readonly Frame[]): boolean {
  const { header, start, snapshot, events } = FrameType;
  const types = frames.map(({ type }) => type);
  if (types[0] !== header || types[1] !== start || types[2] !== snapshot) return false;
  return types
    .slice(3, -1)
    .every((type, i) => type === events || (type === snapshot && types[i + 2] === events));
}
