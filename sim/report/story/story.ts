/**
 * The story of a protocol's run. Its overview has leaders, partitions, lost entries, the protocol's
 * notes and what clients got. A short failure and a short schedule are told by their steps.
 */
import { foldNames, printable } from '../../support/values/index.ts';
import { EventKind, type Completion, type EventRecord } from '../../engine/index.ts';
import type { Answer, FaultAction, LogEvent, Note, Panel } from '../../engine/index.ts';
import type { PendingEvent, SendRecord, World, WorldView } from '../../engine/index.ts';
import type { RunObserver } from '../../trace/index.ts';
import { kindsWith, type Fault } from '../../faults/index.ts';
import { Answers } from './conflict.ts';
import { failureStory, rowsForStall } from './failure-story.ts';
import { scopeOf, stepsToRecord } from './scope.ts';
import { isLeaderless, Partitions, type Seen } from './partitions.ts';
import { isPartitionChange } from './sides.ts';
import { Elections } from './elections.ts';
import { Entries, idOf } from './entries.ts';
import { ByzantineLines } from './byzantine.ts';
import { leaderLines } from './leader-lines.ts';
import { Clients } from './clients.ts';
import { differentMembers } from './members.ts';
import { nodeRows, replicaText, shortLog } from './node-states.ts';
import { overviewOfNotes, quotedNotes, type NodeNote } from './notes.ts';
import { pendingTimerRows } from './pending-timers.ts';
import { ScriptedRequests } from './scripted.ts';
import { LostEntries } from './lost-entries.ts';
import {
  brief,
  disturbs,
  isHang,
  isOnMessage,
  restates,
  Steps,
  type Scope,
} from './steps/index.ts';
import { Summaries } from './summaries.ts';
import { acceptorsOpening } from './acceptors.ts';
import { agreement, isInStep, isPrefixOf, opening } from './agreement.ts';
import { LARGE, namedEpoch, type DeferredText } from './format.ts';
import type { StoryLine, StoryData } from '../../trace/index.ts';
import { Teller } from './teller.ts';

export type PlayAgain = (observer: RunObserver, events: number) => void;

interface Settings {
  /** The protocol is a user's module, so its steps are told by its state's fields. */
  readonly isUsers?: boolean;
  /** The scenario allows Byzantine nodes, and has no schedule. */
  readonly mayLieAtRandom?: boolean;
  /** The events of its run were chosen by a shrink or by hand. */
  readonly isShrunk?: boolean;
  /** The scenario has a schedule, so a shrink has chosen single events, and not only faults. */
  readonly hasSchedule?: boolean;
  /** The scenario's `shows`. Notes of these kinds are marked. */
  readonly shows?: readonly string[];
  /** It gives the entries of a short log at the end. */
  readonly panel?: Panel;
  /**
   * Shows the first events of the same run to another observer. The run must have no schedule. Only
   * its failure then needs steps, so they are recorded in that second run.
   */
  readonly playAgain?: PlayAgain | undefined;
}

export class Story extends Teller implements RunObserver {
  private readonly moments: Draft[] = [];
  /** The lines that say that all logs agree again. */
  private readonly recoveries: StoryLine[] = [];
  private world!: World; // `begin` sets it before the first event.
  private seen: Seen[] = [];
  private entries = new Entries(0);
  private readonly elections = new Elections();
  private partitions!: Partitions;
  private readonly steps: Steps;
  private lastFault = -1;
  private readonly settings: Settings;
  private readonly mostSteps: number;
  /** How the nodes begin. */
  private start = '';
  private readonly answers = new Answers();
  private readonly byzantine = new ByzantineLines();
  private readonly clients = new Clients();
  private readonly requests = new ScriptedRequests();
  private readonly notes: NodeNote[] = [];
  /** Nodes start before `begin`, so their first notes wait for it. */
  private readonly startNotes: [node: number, note: Note][] = [];
  private readonly shows: readonly string[];
  private readonly panel: Panel | undefined;
  /** The number of events in the scenario's schedule. */
  private scheduled = 0;
  private readonly summaries = new Summaries();
  private lost!: LostEntries;
  private fault: FaultAction | null = null;
  /** Set from the end of a fault until all logs agree: the decided index when the fault ended. */
  private awaited: number | null = null;
  /** The node that `agree` last found behind. It is asked first, and usually still is. */
  private lagging = 0;

  constructor(settings: Settings = {}) {
    super();
    const { isUsers = false, mayLieAtRandom = false, shows = [], panel, playAgain } = settings;
    this.settings = settings;
    this.mostSteps = stepsToRecord(mayLieAtRandom, isUsers);
    const mostEvents = playAgain === undefined ? this.mostSteps : 0;
    this.steps = new Steps({ isUsers, mostEvents, shows });
    this.shows = shows;
    this.panel = panel;
  }

  begin(world: World): void {
    this.world = world;
    const { nodeIds } = world;
    this.seen = nodeIds.map(() => null);
    this.entries = new Entries(nodeIds.length);
    this.partitions = new Partitions(world, this.entries);
    this.lost = new LostEntries(world, this.entries);
    this.steps.begin(world);
    const start = acceptorsOpening(world) ?? opening(world);
    nodeIds.forEach((_, node) => this.observeNode(node));
    const leaders = this.elections.leaders.map(
      ({ name, epoch }) => `; ${name} leads ${namedEpoch(world, epoch)}`,
    );
    this.start = start + leaders.slice(0, LARGE).join('');
    for (const [node, note] of this.startNotes) this.onNote(node, note);
  }

  beforeEvent(event: PendingEvent): void {
    this.elections.before(this.world, event);
    this.answers.before(this.world, event);
    this.byzantine.before(this.world);
    this.steps.beforeEvent(event);
  }

  onLog(node: number, event: LogEvent): void {
    this.byzantine.onLog(event);
    this.steps.onLog(node, event);
  }

  onNote(node: number, { kind, text }: Note): void {
    if (this.start === '') return void this.startNotes.push([node, { kind, text }]);
    const { nodeIds, now: at, eventIndex: event } = this.world;
    const note = { kind, text: brief(text), node: nodeIds[node] as string, at, event };
    this.notes.push(note);
    this.steps.addNote(note);
  }

  onScriptAnswer(node: number, answer: Answer): void {
    this.requests.onAnswer(this.world, node, answer);
  }

  afterSchedule({ eventIndex }: World): void {
    this.scheduled = eventIndex + 1;
    this.elections.endPeriod();
  }

  onSend(send: SendRecord): void {
    this.steps.onSend(send);
  }

  onFault(done: FaultAction): void {
    this.fault = done;
    if (disturbs(done)) this.lastFault = this.world.eventIndex;
    this.steps.onFault(done);
  }

  onOutcome(client: number, sequence: number, completion: Completion): void {
    this.answers.ended(this.world, client, sequence);
    const id = idOf({ client: this.world.clients[client]?.id ?? '', sequence });
    this.clients.onOutcome(this.world, client, id, completion);
    this.steps.onOutcome(client, sequence, completion);
  }

  afterEvent(view: WorldView, record: EventRecord): void {
    const { event } = record;
    this.steps.afterEvent(view, record);
    this.clients.operations.afterEvent(this.world, event);
    this.requests.afterEvent(this.world);
    if (event.kind === EventKind.fault) this.afterFault();
    else if (event.actor < this.seen.length) this.observeNode(event.actor);
    else return;
    this.agreed();
  }

  /** The story so far. */
  protected tell(): StoryData {
    const { violation, nodeIds } = this.world;
    const overview = this.overview();
    const story = violation === null ? overview : this.failure(overview);
    return { moments: story.moments.map(folded), ending: folded(story.ending), nodeIds };
  }

  private failure(overview: StoryData): StoryData {
    const { world, answers, start } = this;
    const scope = this.scope();
    const known = { overview, start, answers };
    if (!isHang(world)) {
      return failureStory(world, {
        ...known,
        told: scope && this.recordedSteps().tell(scope, world),
      });
    }
    const steps = this.recordedSteps();
    if (scope === null)
      return failureStory(world, { ...known, told: null, cycle: steps.tellCycle(world) });
    const { hasSchedule = false } = this.settings;
    const told = steps.tellStall({ ...scope, hasSchedule }, world, rowsForStall(start, overview));
    return failureStory(world, { ...known, told });
  }

  private recordedSteps(): Steps {
    const { playAgain, ...settings } = this.settings;
    if (playAgain === undefined) return this.steps;
    const again = new Story(settings);
    const { eventIndex } = this.world;
    // The cycle of a stall needs the whole run.
    const last = isHang(this.world) ? eventIndex : Math.min(this.mostSteps, eventIndex);
    // Whether a write stays unsynced shows only in the events after it.
    playAgain(again, last + 1);
    return again.steps;
  }

  private scope(): Scope | null {
    const { mostSteps, lastFault } = this;
    const { mayLieAtRandom = false, isShrunk = false } = this.settings;
    const hasRandomLies = mayLieAtRandom && this.byzantine.lyingPeriods.length > 0;
    return scopeOf(this.world, { mostSteps, hasRandomLies, isShrunk, lastFault });
  }

  /** In a pass, the steps of a short schedule replace the overview of its events. */
  private overview(): StoryData {
    const { world, scheduled, shows } = this;
    const hasSchedule = world.violation === null && scheduled > 0;
    const steps = hasSchedule ? this.steps.tellSchedule(scheduled) : null;
    const first = steps === null ? 0 : scheduled;
    const isUntold = ({ event = -1 }): boolean => event >= first;
    const { elections, lost } = this;
    const moments = this.moments.filter(isUntold).flatMap(completed);
    // Several link faults may end at once.
    const isNew = ({ at, text, details }: StoryLine, i: number) =>
      moments[i - 1]?.at !== at || moments[i - 1]?.text !== text || details.length > 0;
    // The lines on dropped entries and on a deposed leader say more than their notes.
    const ends = new Set(elections.won.map(({ end }) => end?.event));
    const isRestated = (note: NodeNote): boolean =>
      (lost.drops.has(note.event) && restates(note, 'dropped entries')) ||
      (ends.has(note.event) && restates(note, 'role'));
    const untold = this.notes
      .filter((note) => note.event < 0 || isUntold(note))
      .filter((note) => shows.includes(note.kind) || !isRestated(note));
    const drops = quotedNotes(untold.filter((note) => restates(note, 'dropped entries')));
    const changes = [
      ...moments.filter(isNew),
      ...leaderLines(world, elections, this.notes, shows).filter(isUntold),
      ...lost.lines(first, new Set(drops.map(({ event }) => event))),
    ];
    const others = [
      { at: 0, event: -1, text: this.start, details: [] },
      ...(steps ?? []),
      ...this.summaries.onePage(world, changes, this.notes),
      ...this.byzantine.liesBeforeViolation(world),
    ];
    const lastChange = world.violation ? -1 : (elections.won.slice(1).at(-1)?.event ?? -1);
    const agreed = this.recoveries.filter(isUntold);
    const notes = overviewOfNotes(world, untold, {
      shows,
      others: [...others, ...agreed],
      lastChange,
    });
    const isDrop = (line: StoryLine): boolean =>
      drops.some(({ event, text }) => event === line.event && line.text.includes(text));
    const noted = notes.lines.map((line) => (isDrop(line) ? lost.withFate(line) : line));
    const lines = [...others, ...noted, ...agreed, ...this.requests.lines()];
    return {
      moments: lines.toSorted((a, b) => (a.event ?? -1) - (b.event ?? -1)),
      ending: this.ending(notes.rest),
      nodeIds: world.nodeIds,
    };
  }

  /** The steps of a failure have shown each node's state and each answer already. */
  private ending(moreNotes: string | null): StoryLine {
    const { world, seen, clients, byzantine } = this;
    const isOverview = this.scope() === null;
    const areLogsShort = world.nodes.every(
      ({ state }) => state === null || shortLog(state, this.panel) !== null,
    );
    // The comparison of the logs names the nodes that are behind.
    const isCompared =
      seen.length >= LARGE ? seen.some((one) => one?.log) : !areLogsShort && isInStep(world, seen);
    const showsReplicas = isOverview && !isLeaderless(seen) && !isCompared;
    const stateText = (state: object): string | undefined =>
      world.protocol.summary?.(state) ??
      (showsReplicas ? replicaText(world, state, this.panel) : undefined);
    const details = [
      ...nodeRows(world.nodes, stateText),
      ...(isHang(world) ? [...pendingTimerRows(world), ...differentMembers(world, seen)] : []),
      moreNotes,
      byzantine.summary(),
      this.lost.retriesText(),
      // What the `submit` of a class returns reaches only the clients of a workload.
      isOverview && world.protocol.isClass !== true ? this.requests.unanswered() : null,
      ...(isOverview ? clients.overview(world, byzantine.lyingPeriods) : [clients.total()]),
    ].filter((line) => line !== null);
    const areLogsShown = showsReplicas && world.protocol.summary === undefined && areLogsShort;
    const text = agreement(world, seen, this.elections.leaders, areLogsShown);
    return { at: world.now, text, details };
  }

  private afterFault(): void {
    const { fault, seen, world } = this;
    this.fault = null;
    const about = fault && this.byzantine.describe(world, fault);
    if (fault === null || about === null || this.partitions.wasHealed(fault)) return;
    const { text, details } = isPartitionChange(fault)
      ? this.partitions.changed(fault, about, seen, this.elections.leaders)
      : { text: about, details: lostRegions(world, fault) };
    const line = this.byzantine.line(world, fault, `${text}${this.leaderSuffix(fault)}`);
    if (line !== null) {
      this.elections.endPeriod();
      this.moments.push({ at: world.now, event: world.eventIndex, text: line, details });
    }
    const done = fault as Fault;
    if (done.kind === 'request') this.requests.onRequest(world, done.node, done.command);
    if (isOnMessage(fault)) return;
    this.clients.afterFault(world);
    if (fault.kind === 'wipe') {
      for (const name of fault['nodes'] as string[])
        this.entries.forget(world.nodeIds.indexOf(name));
    }
    seen.forEach((_, node) => this.observeNode(node));
    // If nothing is committed or the logs already agree, there is no recovery to report.
    const { decided } = this.entries;
    if (isEnd(fault)) this.awaited = decided === 0 || this.agree(decided) ? null : decided;
  }

  /** A suffix that says that a fault has stopped the leader, or ''. */
  private leaderSuffix({ kind, nodes }: FaultAction): string {
    if (!stopKinds.includes(kind)) return '';
    const { name, epoch = 0 } = this.elections.leaders[0] ?? {};
    if (name === undefined || !(nodes as string[]).includes(name)) return '';
    const who = (nodes as string[]).length === 1 ? 'it' : name;
    return ` (${who} led ${namedEpoch(this.world, epoch)})`;
  }

  /** Observes one node, and adds lines for what has changed. */
  private observeNode(node: number): void {
    const { world, entries } = this;
    const { state, status } = world.nodes[node] as World['nodes'][number];
    const seen = state === null || status === 'down' ? null : world.protocol.observe(state);
    this.elections.see(world, node, this.seen[node] ?? null, seen);
    this.seen[node] = seen;
    if (seen === null || seen.isBlank === true) return;
    const stands = this.summaries.see(world, node);
    if (stands !== null) this.moments.push(stands);
    const { lost, decided } = entries.see(node, seen);
    this.partitions.decided(node, decided);
    this.clients.onDecided(decided);
    if (lost.length === 0) return;
    this.lost.see(node, lost, this.seen, this.notes.at(-1)?.event === world.eventIndex);
  }

  /** After a fault has ended, adds one line when all logs agree again. */
  private agreed(): void {
    const { awaited, seen, world } = this;
    if (awaited === null || this.partitions.any || !this.agree(awaited)) return;
    this.awaited = null;
    const all = seen.length === 1 ? 'its log is' : `all ${seen.length} logs agree again, and are`;
    const least = Math.min(...seen.map((one) => one?.decided ?? awaited));
    const text = `${all} committed up to entry ${least}`;
    this.recoveries.push({ at: world.now, event: world.eventIndex, text, details: [] });
  }

  /** Whether every log is a prefix of the leader's, and every node has decided up to `decided`. */
  private agree(decided: number): boolean {
    const { seen } = this;
    const log = seen[this.elections.leaders[0]?.node ?? -1]?.log ?? null;
    if (log === null) return false;
    for (let left = seen.length; left > 0; left--) {
      const one = seen[this.lagging];
      if (!one?.log || one.decided < decided || !isPrefixOf(one.log, log)) return false;
      this.lagging = (this.lagging + 1) % seen.length;
    }
    return true;
  }
}

/** A line whose text may depend on how the run ends. */
interface Draft extends Omit<StoryLine, 'text'> {
  readonly text: DeferredText;
}

function completed(draft: Draft): StoryLine[] {
  // Keep the same object if possible: `Summaries.onePage` recognizes its lines by identity.
  if (typeof draft.text === 'string') return [draft as StoryLine];
  const text = draft.text();
  return text === null ? [] : [{ ...draft, text }];
}

function folded(line: StoryLine): StoryLine {
  return { ...line, text: foldNames(line.text), details: line.details.map(foldNames) };
}

function lostRegions({ lastFault }: World, { kind }: FaultAction): string[] {
  const named = kind === 'crash' ? ((lastFault?.['nodes'] ?? []) as string[]) : [];
  const regions = named.flatMap((name) => /^\{region:(.+)\}$/s.exec(name)?.[1] ?? []);
  return regions.map((region) => `the region ${printable(region)} is lost`);
}

const stopKinds: readonly string[] = kindsWith(({ endedBy }) => typeof endedBy === 'string');

/** Whether this event ends a fault from which nodes must catch up. */
function isEnd({ kind, what }: FaultAction): boolean {
  return ['heal', 'end', 'restart', 'resume'].includes(kind) && what !== 'byzantine';
}
