/**
 * The story of a run of ordinary programs. It records a line for every message, log line, change
 * of state, file write, fault and exit; `moments.ts` makes a story of them.
 */
import {
  waitsForProgress,
  type AnyMessage,
  type EventRecord,
  type FaultAction,
  type LogEvent,
} from '../../engine/index.ts';
import { EventKind, FINAL_CHECK, type SendRecord, type World } from '../../engine/index.ts';
import { familyOf, faultText, list, ms, verb } from '../../faults/index.ts';
import { describeOf, launchesOf, programOn, programStates } from '../../programs/cluster/index.ts';
import {
  waitForRecovery,
  type HostLaunch,
  type ProgramState,
} from '../../programs/cluster/index.ts';
import { maelstromServices, type Scenario } from '../../scenario/index.ts';
import { briefLog, type RunObserver, type StoryLine } from '../../trace/index.ts';
import { transcriptOf, type Appendix, type FullStory } from './appendix.ts';
import { Describer, Descriptions } from './describer.ts';
import type { Connection } from './connection.ts';
import { addEditLines } from './edits.ts';
import { Files } from './files.ts';
import { settingsTexts } from './settings.ts';
import { finalState, isRoutineEnd, stalls, startsAtOnce } from './final-state.ts';
import { joinBroadcasts } from './fold.ts';
import { Held } from './held/index.ts';
import { conflictOf } from './history.ts';
import { NodeLog } from './logs.ts';
import { Losses } from './losses.ts';
import { JsonMessages } from './messages.ts';
import { momentsOfFailure, momentsOfPass, PAGE, type Harm, type Run } from './moments.ts';
import { addOperationLines } from './operation-lines.ts';
import { endText, waitTexts } from './places.ts';
import { startOf, type Start } from './phases.ts';
import { RAFT_FIELDS, RaftLines } from './raft-lines.ts';
import { linkRequests } from './requests.ts';
import { isPartitionChange, overlapText, withoutClientBridge } from './sides.ts';
import { Sources } from './sources.ts';
import { shownText, unchangedText, type View } from './state-changes.ts';
import { Issuers } from './sql/issuers.ts';
import { SqlLines } from './sql/lines.ts';
import { tallyLines, type Tally } from './tally.ts';
import { LATE_US, Timeline, type Line } from './timeline.ts';
import { Traffic } from './traffic.ts';
import { markWrites } from './writes.ts';
import { Teller } from './teller.ts';

type Connections = ReadonlyMap<string, Connection>;

interface Seen {
  /** Identifies the node's process; null: the node is down. */
  readonly process: object | null;
  readonly shown: View;
  readonly ended: ProgramState['ended'];
}

const DOWN: Seen = { process: null, shown: {}, ended: null };

export class ProgramStory extends Teller implements RunObserver {
  private harm: Harm | null = null;
  /** The latest fault has hit a node itself, and not its clock, disk or messages. */
  private mayHaveStopped = false;
  private world!: World;
  private timeline!: Timeline;
  private traffic!: Traffic;
  private raft!: RaftLines;
  private messages!: JsonMessages;
  private sql!: SqlLines;
  private sources!: Sources;
  private readonly descriptions = new Descriptions();
  private describer!: Describer;
  private readonly issuers = new Issuers();
  private readonly held = new Held();
  private programs: string[] = [];
  private settings: string[] = [];
  private seen: Seen[] = [];
  private files: Files[] = [];
  private logs: NodeLog[] = [];
  /** For each node, those of each restart. */
  private losses: Losses[][] = [];
  private launches: HostLaunch[] = [];
  private readonly lastStates = new Map<number, { line: Line; before: View; now: View }>();
  /** By node: `db is Postgres 15.18`. */
  private readonly engines = new Map<number, string>();
  private readonly tally: Tally = { errorExits: [], restarts: [] };
  /** What the current event has done so far. Programs start before `begin` is called. */
  private fault: FaultAction | null = null;
  private readonly failedCalls: FaultAction[] = [];
  private printed: { node: number; text: string; brief: unknown }[] = [];
  private readonly soughtFiles: { node: number; path: string }[] = [];
  private readonly slowCalls: { node: number; text: string }[] = [];
  private statements: { node: number; log: LogEvent }[] = [];
  private sends: SendRecord[] = [];
  private isStarting = false;
  private start: Start | null = null;

  private readonly hasSlowNodes: boolean;
  private readonly scenario: Partial<Scenario>;

  constructor(scenario: Partial<Scenario> = {}) {
    super();
    this.scenario = scenario;
    this.hasSlowNodes = scenario.slow_nodes === true;
  }

  begin(world: World): void {
    const { nodes, nodeIds } = world;
    this.world = world;
    this.timeline = new Timeline(
      [...nodeIds, ...world.clients.map(({ id }) => id)],
      this.hasSlowNodes,
    );
    this.messages = new JsonMessages(this.timeline, world);
    this.describer = new Describer(describeOf(world), this.descriptions);
    this.traffic = new Traffic(this.timeline, this.describer, world);
    this.raft = new RaftLines(this.timeline);
    this.sql = new SqlLines(this.timeline);
    this.sources = new Sources(this.timeline, this.raft);
    this.programs = programStates({ nodes }).map(({ program }) => program);
    this.settings = settingsTexts(world);
    this.seen = nodes.map(() => DOWN);
    this.files = nodes.map(() => new Files());
    this.logs = nodes.map((_, node) => new NodeLog(this.timeline, node));
    this.losses = nodes.map(() => []);
    this.launches = launchesOf(world, this.scenario);
    const first = nodeIds.filter(
      (id, i) => startsAtOnce(programOn(nodes[i])) && !maelstromServices.includes(id),
    );
    const names = first.length > 9 ? `${first.length} nodes` : list(first);
    this.timeline.add('process', [], `${names} ${verb(first.length, 'starts', 'start')}`);
    this.isStarting = world.isStarting;
    this.record(-1);
  }

  onLog(node: number, log: LogEvent): void {
    const { event, context } = log;
    if (/^sql(?:_wait|_result)?$/.test(event)) this.statements.push({ node, log });
    if (context?.['failed']) this.failedCalls.push(context['failed'] as FaultAction);
    if (context?.['behaviour'] === 'slow_storage')
      this.slowCalls.push({ node, text: context['text'] as string });
    const path = context?.['soughtFile'];
    if (typeof path === 'string') this.soughtFiles.push({ node, path });
    const text = context?.['text'];
    if (event !== 'printed' || typeof text !== 'string') return;
    if (this.descriptions.read(text)) return;
    this.printed.push({ node, text, brief: briefLog(log)?.context?.['text'] });
  }
  onSend(send: SendRecord): void {
    this.sends.push(send);
    this.held.send(send);
  }
  onFault(done: FaultAction): void {
    this.fault = done;
  }

  afterEvent(_world: unknown, record: EventRecord): void {
    const { kind, actor, name, payload } = record.event;
    this.timeline.beginEvent(record);
    this.messages.arrive(payload, actor);
    if (kind === EventKind.message) {
      this.traffic.arrive(payload as AnyMessage, isRunning(this.seen[actor]), this.sends);
    }
    for (const { node, log } of this.statements.splice(0)) {
      this.sql.see(node, log, (client) => this.traffic.find(node, client));
    }
    if (kind === EventKind.timer && name === 'restart') this.restart('process', [actor]);
    if (this.fault !== null && this.fault['effect'] !== 'fail') this.recordFault(this.fault);
    if (kind === EventKind.timer && name === 'begin' && this.isStarting) {
      this.timeline.add('process', [actor], `${this.timeline.name(actor)} starts`);
    }
    const timer = this.lateTimerIn(record);
    this.record(actor);
    // A timer that does nothing visible is not worth a line, however late it is.
    if (timer !== null && timer === this.timeline.lines.at(-1)) timer.text = '';
    if (this.isStarting && !this.world.isStarting && this.world.now > 0) {
      this.start = startOf(this.world, this.timeline.add('process', [], 'all programs are ready'));
    }
    this.isStarting = this.world.isStarting;
    this.fault = null;
  }

  /** After a run that `finally` has failed. It plays the wait, unless the story ends before it. */
  seeFinally(harm: Harm | null): void {
    const { world } = this;
    const { violation } = world;
    if (violation?.invariant !== FINAL_CHECK) return;
    this.harm = harm;
    if (harm?.isLasting !== true || harm.last > violation.event) waitForRecovery(world);
    world.violation = violation;
  }

  private lateTimerIn({ at, event }: EventRecord): Line | null {
    const { kind, actor, name } = event;
    if (kind !== EventKind.timer || name !== 'wake' || at - event.at < LATE_US) return null;
    if (programOn(this.world.nodes[actor])?.life.isUserCode !== true) return null;
    const text = `${this.timeline.name(actor)} runs a timer that was due at ${ms(event.at)}`;
    return this.timeline.add('timer', [actor], text, { tag: '', isStale: true, isTrouble: true });
  }

  protected tell(): FullStory {
    const { world, timeline, programs, sources, harm } = this;
    const { violation, nodeIds, now } = world;
    const isFinal = violation?.invariant === FINAL_CHECK;
    const waits = isFinal
      ? harm?.isLasting !== true
      : violation !== null && waitsForProgress(world, violation.invariant);
    timeline.now = now;
    const connections = this.traffic.write(waits);
    this.sql.write(connections.values());
    if (violation?.invariant.startsWith('always/') === true) this.completeStates();
    if (violation !== null) {
      this.linkRequests(connections);
      markWrites(connections.values(), programs);
    }
    for (const losses of this.losses.flat()) losses.write();
    addOperationLines(world, timeline, conflictOf(world));
    addEditLines(world, timeline);
    const flooded = this.logs.reduce((sum, log) => sum + log.finish(), 0);
    const place = (lines: Iterable<Line>) => this.issuers.write(connections, new Set(lines));
    const run: Run = { world, timeline, programs, place, lines: joinBroadcasts(timeline) };
    const details = [...this.describer.problems, ...this.engines.values(), ...this.settings];
    if (!this.hasSlowNodes) details.push(...stalls(world));
    const story = (moments: StoryLine[], ...more: string[]): FullStory => {
      const ending = { at: now, text: finalState(world), details: [...details, ...more] };
      return { moments, ending, nodeIds, appendix: this.appendix() };
    };
    if (violation === null) {
      const { moments, notes } = momentsOfPass(run, flooded);
      const exchanges = [...connections.values()].flatMap((connection) => connection.exchanges);
      // The tally counts connections, which Maelstrom's nodes do not have.
      const tally = tallyLines(world.clients.length > 0 ? [] : programs, exchanges, this.tally);
      return story(moments, ...tally, ...notes);
    }
    const held = this.held.find(world, connections, this.sql, waits);
    place(held.lines);
    details.push(...waitTexts(world, connections, waits), ...held.texts());
    const { moments, notes } = momentsOfFailure(run, {
      violation,
      sources,
      harm,
      waits,
      flooded,
      held: held.lines,
      start: this.start,
      // The final state and the note on omitted lines have one line each.
      room: PAGE - 2 - details.length,
    });
    return story(moments, ...notes);
  }

  private appendix(): Appendix {
    const { timeline, launches } = this;
    const lines = [
      ...timeline.sorted().filter(({ kind }) => kind !== 'log'),
      ...this.logs.flatMap((log) => log.printed()),
    ];
    return { launches, transcript: transcriptOf(lines, timeline, this.programs) };
  }

  /** A rule compares fields, so each node's last state line also gets those that did not change. */
  private completeStates(): void {
    for (const { line, before, now } of this.lastStates.values()) {
      const unchanged = unchangedText(before, now);
      line.text += unchanged;
      if (unchanged !== '') line.quotes = [...line.quotes, unchanged];
    }
    this.lastStates.clear();
  }

  private linkRequests(connections: Connections): void {
    linkRequests(connections.values(), {
      isUserCode: (node) => this.issuers.knows(node),
      taskOf: (call) => this.issuers.taskOf(call, connections),
      name: (node) => this.timeline.name(node),
    });
  }

  /** Records what the event has done. `actor`: the node that it happened to; -1 for a fault. */
  private record(actor: number): void {
    for (const fault of this.failedCalls.splice(0)) this.recordFault(fault);
    const before = this.seen;
    const nodes = [...before.keys()].filter((node) => actor < 0 || node === actor);
    this.seen = this.world.nodes.map(programOn).map((state): Seen => {
      if (state === null) return DOWN;
      const { life, shown, ended } = state;
      return { process: life.id, shown, ended: ended && (life.lastTick.crash ?? ended) };
    });
    const hasStopped = (node: number) =>
      isRunning(before[node]) &&
      (!isRunning(this.seen[node]) || this.seen[node]?.process !== before[node]?.process);
    const stopped = nodes.filter(hasStopped);
    // An upgrade stops one process and starts the next in the same event.
    const replaced = stopped.filter((node) => isRunning(this.seen[node]));
    for (const node of replaced) this.traffic.lose(node);
    for (const node of nodes) this.recordChanges(node, before[node] ?? DOWN);
    for (const { node, path } of this.soughtFiles.splice(0)) this.losses[node]?.at(-1)?.seek(path);
    for (const { node, text } of this.slowCalls.splice(0)) {
      this.timeline.add('disk', [node], `${this.timeline.name(node)} waits: ${text}`, {
        quotes: [text],
        isMishap: true,
      });
    }
    for (const send of this.sends.splice(0)) {
      if (this.messages.send(send)) continue;
      this.traffic.send(send, stopped.includes(send.from), this.fault?.kind);
    }
    for (const node of stopped) if (!replaced.includes(node)) this.traffic.lose(node);
    for (const node of nodes) this.recordExit(node, before[node] ?? DOWN);
  }

  private recordChanges(node: number, before: Seen): void {
    const { timeline } = this;
    const name = timeline.name(node);
    const state = programOn(this.world.nodes[node]);
    const isStart = state !== null && state.life.id !== before.process;
    if (isStart && state.losses.length > 0) {
      this.losses[node]?.push(new Losses(timeline, node, state.losses));
    }
    for (const change of state === null ? [] : (this.files[node]?.changes(state, isStart) ?? [])) {
      timeline.add('disk', [node], '', { ...change, text: `${name} ${change.text}` });
    }
    this.recordPrints(node, state?.ended ?? null);
    if (state === null) return;
    this.issuers.see(node, state, timeline.event);
    this.held.see(node, state);
    this.integers.see(state.life.lastTick.said);
    const seen = this.world.protocol.observe(state);
    this.raft.see(node, seen, isStart);
    if (state.shown === before.shown) return;
    this.sources.seeState(node, isStart ? {} : before.shown, state.shown);
    const engine = state.life.isUserCode ? undefined : state.shown['engine'];
    if (typeof engine === 'string') this.engines.set(node, `${name} is ${engine}`);
    const omitted = seen.log !== null ? RAFT_FIELDS : engine === undefined ? [] : ['engine'];
    const news = shownText(isStart ? {} : before.shown, state.shown, omitted);
    if (news === '') return;
    const line = timeline.add('state', [node], `${name} state: ${news}`, { quotes: [news] });
    // State that a process recovers at startup must not be folded into a loop.
    if (isStart) line.tag = 'start';
    this.lastStates.set(node, { line, before: isStart ? {} : before.shown, now: state.shown });
  }

  private recordPrints(node: number, ended: ProgramState['ended']): void {
    const log = this.logs[node] as NodeLog;
    // An executable prints its own stack trace, which the report shows below the story.
    const stack = ended?.summary === undefined ? '' : `\n${ended.error}\n`;
    for (const { text, brief } of this.printed.filter((one) => one.node === node)) {
      log.keep(text);
      if (typeof brief !== 'string' || this.messages.repeats(brief)) continue;
      if (!stack.includes(`\n${brief}\n`)) log.tell(brief);
    }
    this.printed = this.printed.filter((one) => one.node !== node);
  }

  private recordExit(node: number, before: Seen): void {
    const { process, ended } = this.seen[node] ?? DOWN;
    const name = this.timeline.name(node);
    if (isRoutineEnd(programOn(this.world.nodes[node]))) return;
    if (process === null) {
      // The process exited on SIGTERM. A crash or kill already has its fault's line.
      const hasExited = this.fault === null || this.fault.kind === 'stop';
      if (hasExited && isRunning(before)) this.timeline.add('process', [node], `${name} exits`);
    } else if (ended !== null && (before.ended === null || process !== before.process)) {
      if (ended.code !== 0) this.tally.errorExits.push(node);
      const how = endText(ended);
      this.timeline.add('process', [node], `${name} ${how}`, { quotes: [how] });
    }
  }

  private recordFault(fault: FaultAction): void {
    const { nodeIds } = this.world;
    const names = Array.isArray(fault['nodes']) ? (fault['nodes'] as string[]) : [];
    const nodes = names.map((name) => nodeIds.indexOf(name));
    const own = faultText(withoutClientBridge(this.world, fault), nodeIds.length);
    if (own === null) return;
    const text = (isPartitionChange(fault) && overlapText(this.world, fault)) || own;
    if (fault.kind === 'restart') this.restart('fault', nodes);
    else this.timeline.add('fault', nodes, text);
    this.mayHaveStopped = familyOf(fault.kind) === 'nodes';
  }

  /** When nothing came between them, a stop and the next start share a line. */
  private restart(kind: Line['kind'], nodes: readonly number[]): void {
    const { timeline } = this;
    const { last, now } = timeline;
    const what = verb(nodes.length, 'restarts', 'restart');
    this.tally.restarts.push(...nodes);
    const isStop = kind !== 'fault' || this.mayHaveStopped;
    if (isStop && last?.kind === kind && last.nodes.join() === nodes.join()) {
      last.text += ` and ${what}${now === last.at ? '' : ` ${ms(now - last.at)} later`}`;
    } else timeline.add(kind, nodes, `${list(nodes.map((node) => timeline.name(node)))} ${what}`);
  }
}

const isRunning = ({ process, ended }: Seen = DOWN): boolean => process !== null && ended === null;
