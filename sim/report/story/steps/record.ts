/** Records each event of a protocol's run as a step: its input, and what that changed. */
import { describeCommand, EventKind, exactText, payloadType } from '../../../engine/index.ts';
import type { Completion, EventRecord, FaultAction, LogEvent } from '../../../engine/index.ts';
import type { PendingEvent, SendRecord, World, WorldView } from '../../../engine/index.ts';
import type { ClassDetails, WithClassDetails } from '../../../engine/index.ts';
import { activePartitions, latestFaultText, list } from '../../../faults/index.ts';
import { withForgedFields } from '../../../faults/index.ts';
import type { RunObserver, StoryLine } from '../../../trace/index.ts';
import type { NodeNote } from '../notes.ts';
import { isPartitionChange, overlapText } from '../sides.ts';
import { groupBy } from '../group-by.ts';
import { Cycle, disturbs } from './cycle.ts';
import { Delays, type OverdueTimer } from './delays.ts';
import { actorName, asItRan, inputOf, timerInStory, withDecidingFields } from './inputs.ts';
import { isRaft, readerOf, type Reader, type Reading } from './readers.ts';
import { scriptInHistory } from './script-history.ts';
import { scheduleGroups } from './schedule.ts';
import { cycleLines, tellStall } from './stall.ts';
import { brief, isDelivery, isOnMessage, type Effect, type Step } from './step.ts';
import { linesOf, tell, type Told } from './tell.ts';

interface Settings {
  /** The protocol is a user's module or class. */
  readonly isUsers: boolean;
  /** Later events are only counted. Reading a state after each would slow a long run. */
  readonly mostEvents: number;
  /** The kinds of notes whose lines are marked. */
  readonly shows?: readonly string[];
}

export interface Scope {
  /** Only this many of the first events are told. */
  readonly events?: number;
  /** Nodes have lied at random, in a run without a schedule. */
  readonly hasRandomLies?: boolean;
  /** Its events were chosen by a shrink or by hand. */
  readonly isShrunk?: boolean;
  /** They were chosen one by one. */
  readonly hasSchedule?: boolean;
}

/** What the current event has done so far. */
interface Current {
  readonly input: Pick<
    Step,
    | 'sender'
    | 'type'
    | 'content'
    | 'request'
    | 'sequence'
    | 'message'
    | 'notes'
    | 'isForged'
    | 'isLost'
  >;
  readonly wasUp: boolean;
  readonly logs: LogEvent[];
  readonly lost: SendRecord[];
  readonly outcomes: Effect[];
  readonly decisions: NodeNote[];
  fault?: FaultAction;
}

export class Steps implements RunObserver {
  private readonly settings: Settings;
  /** By event. */
  private readonly all: Step[] = [];
  /** Unlike the steps, it follows the whole run. */
  private readonly cycle = new Cycle();
  private world!: World;
  private read!: Reader;
  private delays!: Delays;
  private current: Current | null = null;
  /** The story's name for the timer of the current event, which is gone after the event. */
  private timer: Pick<PendingEvent, 'name' | 'key'> | null = null;
  private incarnations: number[] = [];
  /** By node of a class: how many inputs it has taken. */
  private readonly taken: number[] = [];
  /** By node: the steps whose writes are pending, by the tokens of those. */
  private writers: Map<number, Step>[] = [];

  constructor(settings: Settings) {
    this.settings = settings;
  }

  begin(world: World): void {
    this.world = world;
    this.read = readerOf(world, this.settings.isUsers);
    this.delays = new Delays(world, this.all);
    this.cycle.begin(world);
    this.incarnations = world.nodes.map(({ incarnation }) => incarnation);
    this.writers = world.nodes.map(() => new Map());
    for (const { index, state } of world.nodes) if (state) this.delays.see(index, state, false);
    for (const node of world.nodes) this.readClass(node);
  }

  beforeEvent(event: PendingEvent): void {
    const { world } = this;
    const { mostEvents } = this.settings;
    const isTimer = event.kind === EventKind.timer && mostEvents > 0;
    this.timer = isTimer ? timerInStory(world, event) : null;
    if (this.all.length >= mostEvents) return this.stop();
    const input = inputOf(world, this.asTold(event));
    const isLost = isDelivery(event) && world.nodes[event.actor]?.status === 'down';
    const notes = isLost ? ['lost: the node is down'] : this.delays.notesOn(event, input.type);
    const lie = isDelivery(event) ? lieNote(this.all[event.cause]) : [];
    this.current = {
      input: { ...input, notes: [...lie, ...notes], isForged: lie.length > 0, isLost },
      wasUp: world.nodes[event.actor]?.status === 'up',
      logs: [],
      lost: [],
      outcomes: [],
      decisions: [],
    };
  }

  onLog(_node: number, log: LogEvent): void {
    this.current?.logs.push(log);
  }

  addNote(note: NodeNote): void {
    this.current?.decisions.push(note);
  }

  onSend(send: SendRecord): void {
    if (send.dropped !== null) this.current?.lost.push(send);
  }

  onFault(done: FaultAction): void {
    if (this.current !== null) this.current.fault = done;
    if (disturbs(done) && this.settings.mostEvents > 0) this.cycle.begin(this.world);
  }

  /** The line of a response has the value already. */
  onOutcome(client: number, _sequence: number, completion: Completion): void {
    const who = this.world.clients[client]?.id ?? '';
    const isShown = this.current?.input.type === 'ok';
    if (completion.type === 'ok' && isShown) return;
    this.current?.outcomes.push({ who, changes: [outcomeText(completion)] });
  }

  afterEvent(_world: WorldView, { index, at, event }: EventRecord): void {
    const { current, world } = this;
    this.current = null;
    if (this.settings.mostEvents > 0) this.cycle.count(this.asTold(event), at);
    if (current === null) return;
    const { kind, cause, actor } = event;
    const ofFault = isOnMessage(current.fault) ? [] : world.nodes;
    const nodes = kind === EventKind.fault ? ofFault : world.nodes.slice(actor, actor + 1);
    const readings = nodes.map(({ id, index: node }) => ({ who: id, ...this.readNode(node) }));
    const own = kind === EventKind.fault ? undefined : readings[0];
    const [ofClass] = nodes.map((node) => this.readClass(node));
    if (current.wasUp && nodes[0]?.status === 'down') {
      current.outcomes.push({ who: nodes[0].id, changes: ['exits'] });
    }
    const script = scriptInHistory(world, event);
    if (script.answer !== undefined) current.outcomes.push(script.answer);
    const step: Step = {
      event: index,
      at,
      kind,
      cause,
      actors: [actorName(world, actor) ?? ''],
      ...current.input,
      ...(script.client !== undefined && { sender: script.client }),
      ...(kind === EventKind.timer && ofClass && asItRan(current.input, ofClass)),
      ...(kind === EventKind.invoke && { content: this.openCommand(actor) }),
      ...(kind === EventKind.fault && this.faultOf(current)),
      effects: [...readings, ...this.losses(current.lost), ...current.outcomes].filter(
        ({ changes }) => changes.length > 0,
      ),
      decisions: current.decisions,
      ...(own?.server && { server: own.server }),
      ...(own && ofClass && { ofClass }),
      isMilestone: readings.some(({ isMilestone }) => isMilestone),
    };
    this.all.push(step);
    for (const node of nodes) this.followWrites(node, step);
  }

  /** The lines of the run so far. `world`: the whole run, if these steps are only its beginning. */
  tell(scope: Scope = {}, world = this.world): Told {
    const { events = Infinity, hasRandomLies = false, isShrunk = false } = scope;
    const { shows = [] } = this.settings;
    const steps = this.all.slice(0, events);
    const overdue = this.overdueAfter(steps, world);
    return tell(world, steps, { shows, hasRandomLies, isShrunk, overdue });
  }

  /** The lines of a stall, in at most `rows` rows. `world` is as for `tell`. */
  tellStall(scope: Scope, world: World, rows: number): Told {
    const { events = Infinity, isShrunk = false, hasSchedule = false } = scope;
    const { cycle } = this;
    const { shows = [] } = this.settings;
    const steps = this.all.slice(0, events);
    return tellStall(world, steps, {
      shows,
      cycle,
      rows,
      isShrunk,
      hasSchedule,
      overdue: this.overdueAfter(steps, world),
    });
  }

  /** The line of a stall's cycle, for a story that has no other steps. */
  tellCycle(world: World): StoryLine[] {
    return cycleLines(world, this.cycle, this.all);
  }

  /** The lines of the schedule of a run that passes, or null if it is too long. */
  tellSchedule(events: number): StoryLine[] | null {
    const { shows = [] } = this.settings;
    if (events > this.all.length) return null;
    const groups = scheduleGroups(withDecidingFields(this.world, this.all.slice(0, events)), shows);
    return groups && groups.flatMap((group) => linesOf(group, shows));
  }

  private asTold(event: PendingEvent): PendingEvent {
    return this.timer === null ? event : { ...event, ...this.timer };
  }

  private overdueAfter(steps: readonly Step[], world: World): OverdueTimer[] {
    const isWhole = steps.length > world.eventIndex;
    // Raft is safe under any delay. A search keeps the timers of a built-in lease on time.
    return this.settings.isUsers && !isRaft(world) && isWhole ? this.delays.overdue() : [];
  }

  /** Nothing is known about the writes that are pending when the record ends. */
  private stop(): void {
    for (const writers of this.writers.splice(0)) {
      for (const writer of writers.values()) writer.isUnsynced = false;
    }
  }

  private readNode(node: number): Reading {
    const { state, incarnation } = this.world.nodes[node] as World['nodes'][number];
    const isRestart = incarnation !== this.incarnations[node];
    this.incarnations[node] = incarnation;
    if (isRestart) this.writers[node]?.clear();
    if (state !== null) this.delays.see(node, state, isRestart);
    return this.read(node, isRestart);
  }

  private readClass({ index, state }: World['nodes'][number]): ClassDetails | undefined {
    if (state === null) return undefined;
    const protocol = this.world.protocol as WithClassDetails;
    const details = protocol.detailsSince?.(state, this.taken[index] ?? 0);
    this.taken[index] = details?.steps ?? 0;
    return details;
  }

  private openCommand(actor: number): string {
    const open = this.world.clients[actor - this.world.nodes.length]?.open;
    return open ? brief(describeCommand(open.command)) : 'an operation';
  }

  private faultOf({ fault: done, logs }: Current): Pick<Step, 'actors' | 'content' | 'fault'> {
    if (done === undefined) return { actors: [], content: '' };
    const { world } = this;
    const fault = withForgedFields(done, logs);
    const own = latestFaultText(world, fault);
    const overlap = own !== null && isPartitionChange(fault) ? overlapText(world, fault) : null;
    const actors = Array.isArray(fault['nodes']) ? (fault['nodes'] as string[]) : [];
    return { actors, content: overlap ?? own ?? '', fault };
  }

  private losses(lost: readonly SendRecord[]): Effect[] {
    const { world } = this;
    const groups = groupBy(lost, ({ from, payload }) => [`${from} ${payloadType(payload)}`]);
    return [...groups.values()].map((same) => {
      const { from, payload } = same[0] as SendRecord;
      const receivers = list([...new Set(same.map(({ to }) => actorName(world, to) ?? ''))]);
      const change = `sends ${payloadType(payload)} to ${receivers} (lost)`;
      const cuts = activePartitions(world);
      const isCut = same.every(({ to }) => cuts.some(({ severs }) => severs(from, to)));
      return { who: actorName(world, from) ?? '', changes: [change], isCut };
    });
  }

  /** A write that a crash has lost stays unsynced. */
  private followWrites({ index, disk, status }: World['nodes'][number], step: Step): void {
    const writers = this.writers[index] as Map<number, Step>;
    if (status === 'down') return writers.clear();
    const pending = disk.writes.map(({ token }) => token);
    for (const [token, writer] of writers) {
      if (pending.includes(token)) continue;
      writer.isUnsynced = false;
      writers.delete(token);
    }
    for (const token of pending) if (!writers.has(token)) writers.set(token, step);
    for (const writer of writers.values()) writer.isUnsynced = true;
  }
}

/** `cause`: the step that has sent a message. */
function lieNote(cause: Step | undefined): string[] {
  const { kind, told, changed } = cause?.fault ?? { kind: '' };
  if (kind !== 'lie' || told === undefined) return [];
  return [typeof changed === 'string' ? `a lie, where ${changed}` : 'a lie'];
}

function outcomeText(completion: Completion): string {
  if (completion.type === 'ok') return `returns ${brief(exactText(completion.value ?? null))}`;
  return `${completion.type === 'fail' ? 'fails' : 'gives up'} (${completion.error})`;
}
