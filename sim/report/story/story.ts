/**
 * The story of a protocol's run. Its overview has leaders, partitions, lost entries and recovery,
 * and reads only observations, faults and outcomes. A failure is told by its steps instead.
 */
import { foldNames } from '../../support/values/index.ts';
import { EventKind, payloadType, type Completion, type EventRecord } from '../../engine/index.ts';
import type {
  FaultAction,
  PendingEvent,
  SendRecord,
  World,
  WorldView,
} from '../../engine/index.ts';
import { describeCommand, type LogEvent } from '../../engine/index.ts';
import type { RunObserver } from '../../trace/index.ts';
import { kindsWith, list, verb } from '../../faults/index.ts';
import { Answers } from './conflict.ts';
import { failureStory, MOST_STEPS } from './failure-story.ts';
import { Partitions, type Seen } from './partitions.ts';
import { isPartitionChange } from './sides.ts';
import { Elections } from './elections.ts';
import { Entries, hasEntry, type Entry } from './entries.ts';
import { ByzantineLines } from './byzantine.ts';
import { Outage } from './outage.ts';
import { Repeats } from './repeats.ts';
import { isOnMessage, Steps } from './steps/index.ts';
import { Summaries } from './summaries.ts';
import { agreement, isPrefixOf, opening } from './agreement.ts';
import {
  count,
  epochNumber,
  epochWord,
  LARGE,
  namedEpoch,
  ranges,
  some,
  type DeferredText,
} from './format.ts';
import type { StoryLine, StoryData } from '../../trace/index.ts';
import { Teller } from './teller.ts';

export class Story extends Teller implements RunObserver {
  private readonly moments: Draft[] = [];
  private world!: World; // `begin` sets it before the first event.
  private seen: Seen[] = [];
  private entries = new Entries(0);
  private elections!: Elections;
  private partitions!: Partitions;
  private readonly steps: Steps;
  /** How the nodes begin. */
  private start = '';
  private readonly answers = new Answers();
  private readonly byzantine: ByzantineLines;
  private readonly outage = new Outage();
  private readonly summaries = new Summaries();
  private readonly repeats = new Repeats((text) => this.addLine(this.world.now, text));
  private fault: FaultAction | null = null;
  private readonly outcomes = { ok: 0, fail: 0, info: 0 };
  private lastDropped = '';
  /** Set from the end of a fault until all logs agree: the decided index when the fault ended. */
  private awaited: number | null = null;
  /** The node that `agree` last found behind. It is asked first, and usually still is. */
  private lagging = 0;

  /** `isUsers`: the protocol is a user's module, so a failure is told by its state's fields. */
  constructor({ isUsers = false, isAdvised = false } = {}) {
    super();
    this.steps = new Steps({ isUsers, mostEvents: MOST_STEPS });
    this.byzantine = new ByzantineLines(isAdvised);
  }

  begin(world: World): void {
    this.world = world;
    const { nodeIds } = world;
    this.seen = nodeIds.map(() => null);
    this.entries = new Entries(nodeIds.length);
    this.elections = new Elections(world);
    this.partitions = new Partitions(world, this.entries);
    this.steps.begin(world);
    const start = opening(world);
    this.addLine(0, start);
    nodeIds.forEach((_, node) => this.observeNode(node, -1));
    const leaders = this.elections.leaders.map(
      ({ node, epoch }) => `; ${nodeIds[node]} leads ${namedEpoch(world, epoch)}`,
    );
    this.start = start + leaders.slice(0, LARGE).join('');
  }

  beforeEvent(event: PendingEvent): void {
    this.elections.before(event);
    this.answers.before(this.world, event);
    this.byzantine.before(this.world);
    this.steps.beforeEvent(event);
  }

  onLog(node: number, event: LogEvent): void {
    this.byzantine.onLog(event);
    this.steps.onLog(node, event);
  }

  onSend(send: SendRecord): void {
    this.steps.onSend(send);
  }

  onFault(done: FaultAction): void {
    this.fault = done;
    this.steps.onFault(done);
  }

  onOutcome(client: number, sequence: number, completion: Completion): void {
    this.answers.ended(this.world, client, sequence);
    this.outcomes[completion.type]++;
    this.steps.onOutcome(client, sequence, completion);
  }

  afterEvent(view: WorldView, record: EventRecord): void {
    const { event } = record;
    this.steps.afterEvent(view, record);
    if (event.kind === EventKind.fault) this.afterFault();
    else if (event.actor < this.seen.length)
      this.observeNode(event.actor, event.from, payloadType(event.payload));
    else return;
    this.agreed();
  }

  /** The story so far. */
  protected tell(): StoryData {
    const { world } = this;
    this.addLine(world.now, this.elections.failed());
    const { violation, nodeIds } = world;
    const counts = [this.byzantine.summary(world), this.retriesText(), this.operations()];
    const details = [...this.summaries.ending(world), ...counts].filter((line) => line !== null);
    const ending = {
      at: world.now,
      text: agreement(world, this.seen, this.elections.leaders),
      details,
    };
    const moments = this.moments.flatMap(completed);
    // Several link faults may end at once.
    const isNew = ({ at, text, details }: StoryLine, i: number) =>
      moments[i - 1]?.at !== at || moments[i - 1]?.text !== text || details.length > 0;
    const overview = { moments: this.summaries.onePage(moments.filter(isNew)), ending, nodeIds };
    const { steps, answers, start } = this;
    const story =
      violation === null ? overview : failureStory(world, { overview, start, steps, answers });
    return { moments: story.moments.map(folded), ending: folded(story.ending), nodeIds };
  }

  private afterFault(): void {
    const { fault, seen } = this;
    this.fault = null;
    if (fault === null || this.byzantine.isKnown(fault)) return;
    const about = this.byzantine.describe(this.world, fault);
    if (about === null) return;
    this.addLine(this.world.now, this.elections.failed());
    const isPartition = isPartitionChange(fault);
    const { text, details } = isPartition
      ? this.partitions.changed(fault, about, seen, this.elections.leaders)
      : { text: about, details: [] };
    const service = this.outage.afterFault(this.world, fault);
    const line = this.byzantine.line(this.world, fault, `${text}${this.leaderSuffix(fault)}`);
    this.addLine(this.world.now, line, [...details, ...service]);
    if (isOnMessage(fault)) return;
    this.repeats.restart();
    if (fault.kind === 'wipe') {
      for (const name of fault['nodes'] as string[]) this.entries.forget(this.nodeOf(name));
    }
    seen.forEach((_, node) => this.observeNode(node, -1));
    // If nothing is committed or the logs already agree, there is no recovery to report.
    const { decided } = this.entries;
    if (isEnd(fault)) this.awaited = decided === 0 || this.agree(decided) ? null : decided;
  }

  /** A suffix that says that a fault has stopped the leader, or ''. */
  private leaderSuffix({ kind, nodes }: FaultAction): string {
    if (!stopKinds.includes(kind)) return '';
    const { node = -1, epoch = 0 } = this.elections.leaders[0] ?? {};
    const name = this.world.nodeIds[node];
    if (name === undefined || !(nodes as string[]).includes(name)) return '';
    const who = (nodes as string[]).length === 1 ? 'it' : name;
    return ` (${who} led ${namedEpoch(this.world, epoch)})`;
  }

  /** Observes one node, and adds lines for what has changed. */
  private observeNode(node: number, from: number, message = ''): void {
    const { world, entries } = this;
    const { state, status } = world.nodes[node] as World['nodes'][number];
    const seen = state === null || status === 'down' ? null : world.protocol.observe(state);
    this.seen[node] = seen;
    const change = this.elections.see(node, seen, from);
    if (change !== null) {
      this.addLine(world.now, change.text, change.type === 'elected' ? change.details : []);
    }
    if (seen === null) return;
    const stands = this.summaries.see(world, node);
    if (stands !== null) this.moments.push(stands);
    const { lost, snapshot, decided } = entries.see(node, seen);
    this.partitions.decided(node, decided);
    if (lost.length > 0) this.lost(node, lost);
    // A node that catches up and compacts its own log in one event did not receive a snapshot.
    if (
      snapshot > 0 &&
      /Snapshot|^State$/.test(message) &&
      !this.repeats.folds(world, node, 'install')
    ) {
      this.addLine(world.now, `${world.nodeIds[node]} installs a snapshot up to entry ${snapshot}`);
    }
  }

  private lost(node: number, lost: readonly Entry[]): void {
    const { world, entries } = this;
    const committed = lost.filter((entry) => entries.wasDecided(entry));
    const others = lost.filter((entry) => !entries.wasDecided(entry));
    const name = world.nodeIds[node] as string;
    if (committed.length > 0 && !this.repeats.folds(world, node, 'lose')) {
      const electorates = this.seen[node]?.electorates;
      const hasVote = electorates?.some((group) => group.includes(name)) ?? true;
      const isHeld = committed.every((entry) =>
        this.seen.some((one, other) => other !== node && one?.log && hasEntry(one.log, entry)),
      );
      const was = verb(committed.length, 'was', 'were');
      const why =
        hasVote || !isHeld
          ? `which ${was} already committed`
          : `which ${was} committed; it is not a voter, and other nodes still have the data`;
      this.addLine(world.now, `${name} loses ${which(committed)}, ${why}`);
    }
    if (others.length === 0) return;
    entries.drop(others);
    if (this.repeats.folds(world, node, 'drop')) return;
    const terms = [...new Set(others.map(({ term }) => epochNumber(world, term)))];
    const word = epochWord(world.protocol);
    const of = `${word}${terms.length === 1 ? '' : 's'} ${list(terms)}`;
    const what = `${which(others)} of ${of}`;
    const words = others.flatMap(({ request }) =>
      request === null ? [] : [`${describeCommand(request.command)} (${request.client})`],
    );
    const asked = words.length === 0 ? '' : some(words);
    if (asked !== '' && `${what} ${asked}` === this.lastDropped) {
      this.addLine(world.now, `${name} drops the same entries`);
      return;
    }
    this.lastDropped = `${what} ${asked}`;
    // Another node may still have the entries and commit them later, as in Figure 8 of the Raft
    // paper.
    const ended = () => (entries.wereSaved(others) ? 'not committed so far' : 'never committed');
    this.addLine(world.now, () => `${name} drops ${what}, ${ended()}`, asked === '' ? [] : [asked]);
  }

  /** After a fault has ended, adds one line when all logs agree again. */
  private agreed(): void {
    const { awaited, seen, world } = this;
    if (awaited === null || this.partitions.any || !this.agree(awaited)) return;
    this.awaited = null;
    const all = seen.length === 1 ? 'its log has' : `all ${seen.length} logs agree again and have`;
    this.addLine(world.now, `${all} everything that was committed, up to entry ${awaited}`);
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

  /** Says whether the operations in dropped entries succeeded on a retry. */
  private retriesText(): string | null {
    const { dropped } = this.entries;
    if (dropped.size === 0) return null;
    const found = [...dropped.values()].filter((place) => place !== null);
    const places = found.toSorted((a, b) => a - b);
    const many = dropped.size === 1 ? 'operation' : `${dropped.size} operations`;
    const all = `${many} in dropped entries`;
    if (places.length === 0) return `the ${all} never took effect`;
    const where = `${places.length === 1 ? 'entry' : 'entries'} ${some(places.map(String), 4)}`;
    if (places.length === dropped.size) return `the ${all} succeeded on a retry (${where})`;
    return `of the ${all}, ${places.length} succeeded on a retry (${where})`;
  }

  private operations(): string | null {
    const { ok, fail, info } = this.outcomes;
    const open = this.world.clients.filter((client) => client.open !== null).length;
    if (ok + fail + info + open === 0) return null;
    const parts = [`${count(ok, 'operation')} confirmed to clients`];
    if (fail > 0) parts.push(`${fail} refused`);
    if (info > 0) parts.push(`${info} with an unknown outcome`);
    if (open > 0) parts.push(`${open} still pending`);
    return parts.join(', ');
  }

  private nodeOf(name: string): number {
    return this.world.nodeIds.indexOf(name);
  }

  private addLine(at: number, text: DeferredText, details: readonly DeferredText[] = []): void {
    this.moments.push({ at, event: this.world.eventIndex, text, details });
  }
}

/** A line whose text may depend on how the run ends. */
interface Draft extends Omit<StoryLine, 'text' | 'details'> {
  readonly text: DeferredText;
  readonly details: readonly DeferredText[];
}

function completed(draft: Draft): StoryLine[] {
  const complete = (late: DeferredText) => (typeof late === 'string' ? late : late());
  const text = complete(draft.text);
  const details = draft.details.map(complete).filter((line) => line !== null);
  if (text === null) return [];
  // Keep the same object if possible: `Summaries.onePage` recognizes its lines by identity.
  return text === draft.text && draft.details.length === 0
    ? [draft as StoryLine]
    : [{ ...draft, text, details }];
}

function folded(line: StoryLine): StoryLine {
  return { ...line, text: foldNames(line.text), details: line.details.map(foldNames) };
}

const stopKinds: readonly string[] = kindsWith(({ endedBy }) => typeof endedBy === 'string');

/** Whether this event ends a fault. */
function isEnd({ kind }: FaultAction): boolean {
  return ['heal', 'end', 'restart', 'resume'].includes(kind);
}

/** `entries 3–5, 8` */
function which(entries: readonly Entry[]): string {
  const word = entries.length === 1 ? 'entry' : 'entries';
  return `${word} ${ranges(entries.map(({ index }) => index))}`;
}
