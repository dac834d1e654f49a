/** Checks the rules of voting after each event of a correct node. */
import { exactText, finish, hashPlain } from '../../sim/engine/index.ts';
import type { Finding, NodeView, World, WorldView } from '../../sim/engine/index.ts';
import { hasLostSyncedData } from '../nodes.ts';
import { Acceptor } from './acceptor.ts';
import type { Choice } from './ballot.ts';
import { ALL, FieldReader, promiseAt, statesQuorums } from './fields.ts';
import type { Observed, Shown } from './fields.ts';
import { VotingRecord } from './record.ts';
import { forgetting, withdrawVotes, type Commitment } from './losses.ts';
import { hasTooManyByzantine, including } from './quorums.ts';
import { decisionWithoutQuorum, TWO_VALUES, unsafeVote } from './safety.ts';
import type { Step } from './step.ts';

/** How the monitor reads one kind of node. */
export interface VoteSource {
  /** Null while the node starts. A frozen result must be frozen in all its parts. */
  observe(state: object, world: WorldView): Observed | null;
  /** Whether the node waits for a read or other work, after which it may load or write. */
  isWorking(state: object): boolean;
  /** The error for a mistake in `observe`. */
  mistake(text: string): Error;
}

const ORDER_OF_PAIRS = {
  text: 'in one round the greater node counts as higher; otherwise observe [round, -index]',
};

/** It follows one way to read the ballots. */
export class VotingMonitor {
  /** The choices that ballots have left so far. Replaced, never changed. */
  reading: Readonly<Partial<Record<Choice, boolean>>> = {};
  /** Whether the votes of a decision were counted. */
  judged = false;
  /** Whether a node has given a promise or a vote that it must keep. */
  hasBoundNode = false;
  hasBindingVote = false;
  /** Agreement reads a decision of null as none, so it cannot compare the value of such a vote. */
  hasVoteForNull = false;
  /** Why the last observation does not fit. The monitor cannot go on then. */
  problems: readonly string[] = [];
  /** A fault that the protocol need not tolerate has broken a rule. */
  isExcused = false;
  /** A step that is wrong only if a quorum is a majority of all nodes, which no node has said. */
  ifMajority: Finding | null = null;
  private readonly source: VoteSource;
  private record = new VotingRecord();
  private acceptors: Acceptor[] = [];
  /** The restarted nodes that may still be loading their state. Replaced, never changed. */
  private loading: readonly number[] = [];
  /** By node, its first decisions that wait for its disk. A crash undoes them. */
  private unsynced: (readonly string[] | undefined)[] = [];
  /** The positions that were decided from the start. Replaced, never changed. */
  private initial: ReadonlySet<string> = new Set();

  constructor(source: VoteSource) {
    this.source = source;
  }

  /** If a ballot leaves a new choice, `twins` gets a monitor that has yet to see this event. */
  afterEvent(world: WorldView, node: number, twins: VotingMonitor[]): Finding | null {
    const view = world.nodes[node] as NodeView;
    this.followDisk(view);
    if (view.state === null || this.isExcused || this.ifMajority !== null) return null;
    const observed = this.source.observe(view.state, world);
    if (observed === null) return null;
    const acceptor = (this.acceptors[node] ??= new Acceptor());
    const isWorking = this.source.isWorking(view.state);
    const isStart = acceptor.incarnation !== view.incarnation;
    if (isStart) {
      const others = this.loading.filter((other) => other !== node);
      this.loading = isWorking && view.incarnation > 0 ? [...others, node] : others;
      if (this.loading.includes(node)) return null;
      acceptor.dropPending();
    }
    const step = this.stepOf(world, view, observed, isStart, twins);
    acceptor.incarnation = view.incarnation;
    if (this.problems.length > 0) return null;
    const finding = step && this.check(step, acceptor);
    const now = this.record.shown[node] as Shown;
    if ((world as World).nodes[node]?.disk.refusal) acceptor.dropPending();
    acceptor.endStep(now, isWorking || view.isWriting === true, oldestTimerOf(world, node));
    this.hasBoundNode ||= acceptor.isBound;
    this.hasBindingVote ||= acceptor.isBoundByVote;
    if (finding === null) return null;
    this.isExcused =
      hasTooManyByzantine(world, now.quorums) || hasLostSyncedData((world as World).struck);
    this.judged = !this.isExcused;
    if (this.isExcused || this.ifMajority !== null) return null;
    const hasPairs = !isStart && [...now.promised.values()].some((one) => one.node !== null);
    return hasPairs ? { ...finding, facts: [...finding.facts, ORDER_OF_PAIRS] } : finding;
  }

  fork(): VotingMonitor {
    const copy = Object.assign(new VotingMonitor(this.source), this);
    copy.record = this.record.fork();
    copy.acceptors = this.acceptors.map((one) => one.fork());
    copy.unsynced = [...this.unsynced];
    return copy;
  }

  hash(place = (node: number): number => node): number {
    const hasStopped = this.isExcused || this.ifMajority !== null;
    let sum = this.record.hash(place) + hashPlain(0, [hasStopped, { ...this.reading }]);
    this.acceptors.forEach((acceptor, node) => {
      const waiting = [this.loading.includes(node), [...(this.unsynced[node] ?? [])]];
      sum = (sum + acceptor.hash(place(node)) + finish(hashPlain(place(node), waiting))) | 0;
    });
    return sum | 0;
  }

  private choose(choice: Choice, twins: VotingMonitor[]): boolean {
    if (this.reading[choice] === undefined) {
      const twin = this.fork();
      twin.reading = { ...this.reading, [choice]: true };
      twins.push(twin);
      this.reading = { ...this.reading, [choice]: false };
    }
    return this.reading[choice] === true;
  }

  private followDisk({ index, state, incarnation, waitsForDisk }: NodeView): void {
    const positions = this.unsynced[index];
    if (positions === undefined) return;
    if (state === null || incarnation !== this.acceptors[index]?.incarnation) {
      for (const position of positions) this.record.update(position, { decision: null });
    } else if (waitsForDisk === true) return;
    this.unsynced[index] = undefined;
  }

  /** Null if the node shows nothing new. */
  private stepOf(
    world: WorldView,
    view: NodeView,
    seen: Observed,
    isStart: boolean,
    twins: VotingMonitor[],
  ): Step | null {
    const { record } = this;
    const node = view.index;
    const before = record.shown[node];
    if (seen === before?.observed && !isStart) return null;
    const reader = new FieldReader(seen, before, (choice) => this.choose(choice, twins));
    const now = reader.read(world.nodeIds);
    this.problems = [...reader.problems.values()];
    this.hasVoteForNull ||= reader.hasVoteForNull;
    record.shown[node] = now;
    if (before === undefined) this.initial = new Set([...this.initial, ...now.decisions.keys()]);
    return {
      world,
      record,
      node,
      now,
      before: before ?? now,
      isStart,
      isMessage: (world as World).sender >= 0,
      hasSent: view.sentAt === world.eventIndex,
      hasWritten: view.wroteAt === world.eventIndex,
      touched: new Set(),
    };
  }

  private check(step: Step, acceptor: Acceptor): Finding | null {
    const { record } = this;
    record.quorums = including(record.quorums, step.now.quorums);
    record.hasElectorates ||= Array.isArray(step.now.observed['electorates']);
    const fallen = acceptor.notePromises(step);
    const finding = acceptor.noteVotes(step) ?? acceptor.forgotten(step);
    if (finding !== null) return finding;
    const lost = [...withdrawVotes(step), ...fallen];
    noteMembers(step);
    const decided = noteDecisions(step);
    if (decided.length > 0 && step.world.nodes[step.node]?.waitsForDisk === true) {
      this.unsynced[step.node] = [...(this.unsynced[step.node] ?? []), ...decided];
    }
    if (this.loading.length > 0) return null;
    for (const position of step.touched) {
      if (this.initial.has(position)) continue;
      const found = unsafeVote(step, position) ?? decisionWithoutQuorum(step, position);
      if (found !== null) {
        if (found.key !== TWO_VALUES && !statesQuorums(step.now)) this.ifMajority = found;
        return blamingLoss(step, position, found, lost);
      }
      this.judged ||=
        record.at(position).decision !== null && record.quorumsAt(position).length > 0;
    }
    return null;
  }
}

/** The event that has set the node's oldest armed timer, or Infinity. */
function oldestTimerOf(world: WorldView, node: number): number {
  let oldest = Infinity;
  for (const { armed, cause } of (world as World).nodes[node]?.timers.values() ?? []) {
    if (armed) oldest = Math.min(oldest, cause);
  }
  return oldest;
}

/** If the position was right until this node lost something, its peers have relied on that. */
function blamingLoss(
  step: Step,
  position: string,
  found: Finding,
  lost: readonly Commitment[],
): Finding {
  const cause = lost.find((one) => one.position === position || one.position === ALL);
  if (cause === undefined) return found;
  const loss = forgetting(step, cause);
  return {
    ...loss,
    facts: [...loss.facts, { text: `without it, ${found.message}` }, ...found.facts],
  };
}

/** A node's electorates are those of its first undecided position. */
function noteMembers({ record, now, touched }: Step): void {
  if (!record.hasElectorates || record.slots.size === 0) return;
  const { compacted = 0, decisions } = now;
  let first = compacted <= 0 && record.slots.has('0') ? 0 : Math.max(0, compacted) + 1;
  while (decisions.has(String(first))) first++;
  const position = String(first);
  const known = record.at(position).quorums;
  const quorums = including(known, now.quorums);
  if (quorums === known) return;
  record.update(position, { quorums });
  touched.add(position);
}

/** Returns the positions that no node has decided before. */
function noteDecisions({ world, record, node, before, now, isStart, touched }: Step): string[] {
  const fresh: string[] = [];
  if (!isStart && now.decisions === before.decisions) return fresh;
  for (const [position, { key, value }] of now.decisions) {
    if (record.at(position).decision !== null) continue;
    const promise = promiseAt(before, position);
    const decision = { node, event: world.eventIndex, key, text: exactText(value), promise };
    record.update(position, { decision, unseenVoters: record.unseenVotersAt(position) });
    touched.add(position);
    fresh.push(position);
  }
  return fresh;
}
