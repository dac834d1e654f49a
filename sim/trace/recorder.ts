/** An observer that records a run: every event, what it sent, and how states changed. */
import { vacuousBy, alongWords, assert, contentHash, EventKind } from '../engine/index.ts';
import { contentWords, eventStem, UnderSearch } from '../engine/index.ts';
import { kindNames, type Completion, type EndReason } from '../engine/index.ts';
import type { EventRecord, FaultAction, LogEvent, Note, Observer } from '../engine/index.ts';
import type { PendingEvent, SendRecord, Strategy } from '../engine/index.ts';
import type { World, WorldView } from '../engine/index.ts';
import { tracedNote } from './notes.ts';
import { briefLog } from './brief-log.ts';
import { Digest, hashOf, timerText } from './digest.ts';
import { watchDraws } from './draws.ts';
import { formatVersion, textHash } from './format.ts';
import type { StoryData, TraceEvent, TraceFooter, TraceHeader, Verdict } from './format.ts';
import type { Snapshot } from './format.ts';
import { countOlderTwins } from './find.ts';
import { dropLinks, indexLinks } from './links.ts';
import { NodeStates, stateHash } from './node-states.ts';
import { own } from './own.ts';
import { Rolling, rollSends } from './rolling.ts';
import { sendOf } from './send.ts';
import { FrameType } from './file/container.ts';
import { FrameWriter, type Sink } from './file/frames.ts';
import { compactSnapshot } from './file/shared-fields.ts';
import { vacuousIn } from './vacuous.ts';

/** The metadata of a trace. */
export interface About {
  /** The version of the simulator. */
  readonly engine: string;
  /** The scenario's file, of which only the name is kept, and its text. */
  readonly file: string;
  readonly text: string;
  readonly mutants: readonly string[];
}

/** What a recording leaves out. The hash of the run always covers all events. */
export interface Extent {
  /** False: records the states only at the beginning, and their hashes at the end. */
  readonly states?: boolean;
  /** A multiple of `snapshotEvery`. Only the viewer reads a trace that begins after event 0. */
  readonly firstEvent?: number;
  /** The trace ends with the event that reaches one of these limits. */
  readonly mostBytes?: number;
  readonly mostEvents?: number;
  /** Sets low limits. If the run has no violation, the footer gets what a rerun must match. */
  readonly isAbridged?: boolean;
  /** Called with the number of events in the trace, when the first later one is left out. */
  readonly onFull?: (events: number) => void;
}

/** Commands read at most 2 GB. The rest is room for the last event and the footer. */
const WHOLE = { mostBytes: 1_900_000_000, mostEvents: Infinity };
const ABRIDGED = { mostBytes: 4_000_000, mostEvents: 5000 };

/** The events between two snapshots take at least this many times the bytes of the first. */
const SNAPSHOT_SPACING = 4;

/**
 * Records one run. Create the world with `recorder.strategy` and with the recorder as its observer,
 * call `begin`, run it, and call `finish`. The bytes are streamed to `sink`.
 */
export class Recorder implements Observer {
  /** The run's strategy, wrapped to record the draws that it overrides. */
  readonly strategy: Strategy;
  private readonly about: About;
  private readonly sink: Sink;
  private readonly rolling = new Rolling();
  /** Goes on with the hash once the trace is full. */
  private readonly rest = new Digest(this.rolling);
  private readonly extent: Required<Extent>;
  private writer: FrameWriter | null = null;
  private world!: World; // `begin` sets it before the first event.
  private states: NodeStates | null = null;
  /** The size of the file from which another snapshot is due. */
  private snapshotDue = 0;
  /** The footer of a trace that has reached its limit. */
  private full: TraceFooter | null = null;
  /** The status and incarnation of each node before the current fault. */
  private lives: string[] = [];
  /** The last event at each actor; the world's own comes last. */
  private last: number[] = [];
  private parts = noParts();
  private listening = true;
  private isLost = false;
  private olderTwins = 0;
  /** The search that plays the run, until it has ended its faults. */
  private search: UnderSearch | null = null;
  /** Describes the stream parts that are delivered with the current event. */
  private along = '';
  /** The kind of the current event, or -1 between events. */
  private currentKind = -1;

  constructor(about: About, strategy: Strategy, sink: Sink, extent: Extent = {}) {
    const { states = true, firstEvent = 0, isAbridged = false, onFull = () => {} } = extent;
    const usual = isAbridged ? ABRIDGED : WHOLE;
    const { mostBytes = usual.mostBytes, mostEvents = usual.mostEvents } = extent;
    this.extent = { states, firstEvent, mostBytes, mostEvents, isAbridged, onFull };
    this.about = about;
    this.sink = sink;
    this.strategy = watchDraws(strategy, (draw) => {
      // A fork of the world draws from the same strategy, but only between events.
      if (this.listening) (this.parts.draws ??= []).push(draw);
    });
  }

  /** Writes the start of the trace. Call it before the world's first event. */
  begin(world: World): void {
    assert(world.eventIndex === -1, 'a recording begins with its run');
    this.world = world;
    this.listening = false;
    indexLinks(world);
    this.last = Array.from({ length: world.actors + 1 }, () => -1);
    this.search = world.director instanceof UnderSearch ? world.director : null;
    const { file, text, engine, mutants } = this.about;
    const header: TraceHeader = {
      format: formatVersion,
      engine,
      scenario: { file: file.replace(/^.*[/\\]/, ''), text, hash: textHash(text) },
      seed: world.config.seed,
      protocol: world.protocol.name,
      mutants: [...mutants],
      strategy: this.strategy.name,
      order: this.strategy.order,
      nodes: [...world.nodeIds],
      clients: world.clients.map(({ id }) => id),
      states: this.extent.states ? undefined : false,
      ...(world.protocol.isClass === true && { hasOpaqueState: true }),
      marksLate: true,
      ...(this.search !== null && { asPlayed: true }),
    };
    const { sends, logs, draws } = this.parts;
    this.parts = noParts();
    rollSends(this.rolling, sends);
    this.writer = new FrameWriter(this.sink, header, { sends, logs, draws });
    if (this.extent.firstEvent === 0) this.firstSnapshot(this.writer);
  }

  beforeEvent(event: PendingEvent): void {
    const { world } = this;
    this.currentKind = event.kind;
    if (this.full !== null) return;
    this.listening = true;
    this.isLost = event.actor >= 0 && world.nodes[event.actor]?.status === 'down';
    this.olderTwins = countOlderTwins(world, event);
    this.along = alongWords(world, event);
    if (event.kind === EventKind.fault && this.states === null) this.lives = livesOf(world);
  }

  onSend(send: SendRecord): void {
    if (this.full !== null) return this.rest.onSend(send);
    (this.parts.sends ??= []).push(sendOf(send));
  }

  onLog(node: number, event: LogEvent): void {
    const brief = this.full === null ? briefLog(event) : null;
    if (brief !== null) (this.parts.logs ??= []).push({ node, event: own(brief) as never });
  }

  onNote(node: number, note: Note): void {
    if (this.full === null) (this.parts.logs ??= []).push(tracedNote(node, note));
  }

  onFault(done: FaultAction): void {
    if (this.full !== null) return this.rest.onFault(done);
    this.parts.fault = own(done) as FaultAction;
  }

  onOutcome(client: number, sequence: number, completion: Completion): void {
    if (this.full !== null) return;
    const outcome = { client, sequence, completion: own(completion) as Completion };
    (this.parts.outcomes ??= []).push(outcome);
  }

  afterEvent(view: WorldView, record: EventRecord): void {
    const { world, writer, parts, rolling } = this;
    assert(view === world && writer !== null, 'a recording was begun with its world');
    this.listening = false;
    this.currentKind = -1;
    const { index, at, event } = record;
    if (this.full !== null) {
      if (index === this.full.counters.events) this.extent.onFull(index);
      return this.rest.afterEvent(view, record);
    }
    const { kind, actor, from, cause, payload } = event;
    const content = payload === null ? undefined : hashOf(payload) >>> 0;
    const endsFaults = this.search?.isOver === true;
    if (endsFaults) this.search = null;
    // It is encoded immediately, and undefined fields are omitted.
    const recorded: TraceEvent = {
      index,
      at,
      kind: kindNames[kind] as TraceEvent['kind'],
      actor,
      from: from < 0 ? undefined : from,
      stem: eventStem(world, event),
      words: this.words(event),
      content,
      nth: this.olderTwins === 0 ? undefined : this.olderTwins,
      lost: this.isLost ? true : undefined,
      late: world.isEventLate === true ? true : undefined,
      endsFaults: endsFaults ? true : undefined,
      cause: cause < 0 ? undefined : cause,
      previous: this.previous(event),
      payload: payload ?? undefined,
      fault: parts.fault,
      sends: parts.sends,
      logs: parts.logs,
      outcomes: parts.outcomes,
      changes: this.changes(event, index),
      invoked: this.invoked(event),
      draws: parts.draws,
      violation: (world.violation ?? undefined) as TraceEvent['violation'],
    };
    this.parts = noParts();
    rollSends(rolling, parts.sends);
    if (parts.fault !== undefined) rolling.fault(contentHash(parts.fault));
    rolling.event(at, kind, actor, from, timerText(event), content ?? 0);
    this.write(writer, recorded);
  }

  /** Ends the file and returns the rolling hash. `verdicts` may include further invariants. */
  finish(
    reason: EndReason,
    verdicts: readonly Verdict[] = verdictsOf(this.world),
    story?: StoryData,
  ): string {
    const { writer, full } = this;
    assert(writer !== null, 'a recording ends after it began');
    const footer = this.footer(reason, verdicts);
    const events = footer.counters.events - (full ?? footer).counters.events;
    const last =
      events === 0
        ? { ...footer, story }
        : { ...full, omitted: this.omitted(footer, events, story) };
    writer.value(FrameType.footer, last);
    return footer.hash;
  }

  private omitted(footer: TraceFooter, events: number, story?: StoryData): TraceFooter['omitted'] {
    const { violation, reason, verdicts, vacuous, counters, hash } = footer;
    const omitted = { events, violated: violation?.invariant ?? null };
    // The states are not whole in an event that was cut off at a limit.
    if (!this.extent.isAbridged || violation !== null || this.currentKind >= 0) return omitted;
    const stateHashes = this.world.nodes.map(stateHash);
    return { ...omitted, whole: { reason, verdicts, vacuous, counters, hash, stateHashes, story } };
  }

  private write(writer: FrameWriter, event: TraceEvent): void {
    const { extent, states } = this;
    const count = event.index + 1;
    if (count > extent.firstEvent) {
      const isDue = writer.event(event) && writer.size >= this.snapshotDue;
      if (isDue && states !== null) this.snapshot(writer, states.snapshot());
      if (writer.size < extent.mostBytes && count < extent.mostEvents) return;
      const open = verdictsOf(this.world).map(({ id }): Verdict => ({ id, outcome: 'unknown' }));
      this.full = this.footer('events', open);
      dropLinks(this.world);
    } else if (count === extent.firstEvent) {
      this.firstSnapshot(writer);
    }
  }

  private footer(reason: EndReason, verdicts: readonly Verdict[]): TraceFooter {
    const { world } = this;
    const { events, sent, dropped, byKind } = world.counters;
    // An event that was cut off at a limit is not in the trace.
    const { currentKind } = this;
    const count = (kind: number) => (byKind[kind] as number) - (kind === currentKind ? 1 : 0);
    const holding = verdicts.filter(({ outcome }) => outcome === 'holds').map(({ id }) => id);
    const vacuous = holding.length > 0 ? vacuousIn(world).filter((id) => holding.includes(id)) : [];
    return {
      reason,
      violation: own(world.violation) as never,
      verdicts: [...verdicts],
      ...(vacuous.length > 0 && { vacuous }),
      counters: {
        events: currentKind < 0 ? events : events - 1,
        virtualUs: world.now,
        sent,
        dropped,
        byKind: Object.fromEntries(kindNames.map((kind, i) => [kind, count(i)])),
      },
      hash: this.rolling.value,
      ...(this.search?.isOver === true && { endsFaults: true }),
      host: this.states?.host,
      nodeBuild: world.protocol.nodeBuild,
      stateHashes: this.extent.states || currentKind >= 0 ? undefined : world.nodes.map(stateHash),
    };
  }

  private firstSnapshot(writer: FrameWriter): void {
    const { world } = this;
    if (this.extent.states) {
      this.states = new NodeStates(world);
      this.snapshot(writer, this.states.snapshot());
      return;
    }
    const nodes = world.nodes.map(({ status, incarnation, state }) => ({
      status,
      incarnation,
      state: own(state),
    }));
    writer.value(FrameType.snapshot, compactSnapshot({ index: world.eventIndex, nodes }));
  }

  private snapshot(writer: FrameWriter, snapshot: Snapshot): void {
    const bytes = writer.encode(snapshot);
    const fits = this.snapshotDue === 0 || writer.size + bytes.length < this.extent.mostBytes;
    if (fits) writer.frame(FrameType.snapshot, bytes);
    this.snapshotDue = writer.size + SNAPSHOT_SPACING * bytes.length;
  }

  private words(event: PendingEvent): string | undefined {
    const said = contentWords(this.world.protocol, event);
    const words = this.along === '' ? said : `${said} ${this.along}`.trimStart();
    return words === '' ? undefined : words;
  }

  /** The previous event at the same actor. A fault counts for the nodes that it changed. */
  private previous({ actor }: PendingEvent): number | undefined {
    const at = actor < 0 ? this.last.length - 1 : actor;
    const previous = this.last[at] as number;
    this.last[at] = this.world.eventIndex;
    return previous < 0 ? undefined : previous;
  }

  /** Without states, a fault counts for the nodes that it stopped, started or made send. */
  private changes(event: PendingEvent, index: number): TraceEvent['changes'] {
    const changes = this.states?.changes(event);
    if (event.kind !== EventKind.fault) return changes;
    for (const { node } of changes ?? []) this.last[node] = index;
    if (this.states !== null) return changes;
    const senders = new Set(this.parts.sends?.map(({ from }) => from));
    livesOf(this.world).forEach((life, node) => {
      if (life !== this.lives[node] || senders.has(node)) this.last[node] = index;
    });
    return undefined;
  }

  private invoked({ actor, kind }: PendingEvent): TraceEvent['invoked'] {
    if (kind !== EventKind.invoke) return undefined;
    const open = this.world.clients[actor - this.world.nodes.length]?.open ?? null;
    return open === null ? undefined : { sequence: open.sequence, command: open.command };
  }
}

function livesOf({ nodes }: World): string[] {
  return nodes.map(({ status, incarnation }) => `${status} ${incarnation}`);
}

/** Empty fields for the effects of one event. */
function noParts(): Pick<TraceEvent, 'fault' | 'sends' | 'logs' | 'outcomes' | 'draws'> {
  return {
    fault: undefined,
    sends: undefined,
    logs: undefined,
    outcomes: undefined,
    draws: undefined,
  };
}

/** The verdict on each invariant at the end of a run. */
export function verdictsOf({ config, violation, unjudged, watchers }: World): Verdict[] {
  const untested = [...unjudged, ...watchers.flatMap(vacuousBy)];
  const listed = config.invariants.filter(
    ({ id, isOnDemand }) => !isOnDemand || !untested.includes(id),
  );
  const verdicts: Verdict[] = listed.map(({ id }) => ({
    id,
    outcome: violation?.invariant === id ? 'violated' : 'holds',
  }));
  if (violation === null || verdicts.some(({ id }) => id === violation.invariant)) return verdicts;
  // For example, a handler threw.
  return [...verdicts, { id: violation.invariant, outcome: 'violated' }];
}
