/**
 * Bounded liveness: once faults are over, what waits is executed before long, whatever up to f
 * Byzantine replicas go on doing.
 */
import { mix, mixNumber } from '../../../sim/engine/index.ts';
import type { Fact, Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { World } from '../../../sim/engine/index.ts';
import type { PbftOptions } from '../options.ts';
import type { PbftState } from '../state.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { faultsOf, pbftState, quorumOf } from './replicas.ts';

/** f + 1 faulty primaries in a row, each with twice the time of the one before, take less. */
const defaultTimeouts = 40;
/** A shorter timeout counts as this one: lost messages are repeated no sooner for it. */
const LEAST_TIMEOUT_MS = 25;

/**
 * The property with another bound, in (initial) view-change timeouts; to these come four times the
 * longest timeout that earlier view changes have left behind. It presupposes events in the order
 * of virtual time, and a quorum of correct replicas that are up.
 */
function livenessWithin(timeouts: number): Invariant {
  return {
    id: 'pbft/liveness',
    title: `while requests wait, one is executed within ${timeouts} timeouts of the last fault`,
    source: 'Castro and Liskov 1999, §3 and §4.5.2',
    correctOnly: true,
    create: () => new LivenessMonitor(timeouts),
  };
}

export const liveness = livenessWithin(defaultTimeouts);

class LivenessMonitor implements Monitor {
  /** Whether this run, since its last fault, has put the property to the test. */
  judged = false;
  private readonly timeouts: number;
  /** Microseconds: since when something waits, and nothing is executed; -1: not so. */
  private since = -1;
  private deadline = 0;
  private lastFaultAt = -1;
  private executed = 0;
  /** By replica: whether something waited there when it was last seen. */
  private waiting: boolean[] = [];
  private waitingCount = 0;
  /** By replica: when it was last seen to take part in a view, in microseconds. */
  private activeAt: number[] = [];

  constructor(timeouts: number) {
    this.timeouts = timeouts;
  }

  /** O(1), but once in a while: what one replica shows is enough to go on. */
  afterEvent(world: WorldView, node: number): Finding | null {
    const isFaulty = world.faultsPending > 0;
    const isNew = world.lastFaultAt !== this.lastFaultAt && !wasToleratedLie(world);
    this.lastFaultAt = world.lastFaultAt;
    if (isNew || isFaulty) {
      this.judged = false;
      this.since = -1;
    }
    const state = pbftState(world, node);
    this.note(node, state !== null && state.waiting.length > 0);
    if (state?.isActive === true) this.activeAt[node] = world.now;
    const executed = state?.lastExecuted ?? 0;
    if (executed > this.executed) {
      this.executed = executed;
      this.judged = !isFaulty;
      this.since = -1;
    }
    if (isFaulty) return null;
    if (this.waitingCount === 0) this.since = -1;
    else if (this.since < 0) this.begin(world, world.now);
    return this.judge(world);
  }

  atStop(world: WorldView): Finding | null {
    return this.judge(world);
  }

  fork(): Monitor {
    const copy = new LivenessMonitor(this.timeouts);
    copy.judged = this.judged;
    copy.since = this.since;
    copy.lastFaultAt = this.lastFaultAt;
    copy.deadline = this.deadline;
    copy.executed = this.executed;
    copy.waiting = this.waiting.slice();
    copy.waitingCount = this.waitingCount;
    copy.activeAt = this.activeAt.slice();
    return copy;
  }

  hash(): number {
    return this.since < 0 ? 0 : mix(mixNumber(1, this.deadline), this.executed);
  }

  private note(node: number, isWaiting: boolean): void {
    if ((this.waiting[node] ?? false) === isWaiting) return;
    this.waiting[node] = isWaiting;
    this.waitingCount += isWaiting ? 1 : -1;
  }

  /**
   * With reads outside the order a client needs the replies of a quorum, so a replica that lags
   * must be helped, if it stays in the view for a timeout after the last fault.
   */
  private wasLeftBehind(world: WorldView, { self, lastExecuted, options }: PbftState): boolean {
    const stayedUs = (this.activeAt[world.nodeIds.indexOf(self)] ?? 0) - world.lastFaultAt;
    const lags = lastExecuted < this.executed;
    return options.readOnly === true && lags && stayedUs >= options.viewChangeMs * 1000;
  }

  private begin(world: WorldView, since: number): void {
    const { viewChangeMs } = world.options as PbftOptions;
    const failures = statesOf(world).map((state) => state.failures);
    const longest = viewChangeMs << Math.min(12, Math.max(0, ...failures));
    this.since = since;
    const timeoutMs = Math.max(viewChangeMs, LEAST_TIMEOUT_MS);
    this.deadline =
      since + (this.timeouts * timeoutMs + 4 * longest) * 1000 * (world.network?.lossFactor ?? 1);
  }

  private judge(world: WorldView): Finding | null {
    if (this.since < 0 || world.now <= this.deadline) return null;
    const withinMs = (this.deadline - this.since) / 1000;
    this.since = -1;
    // A replica that has crashed since waits for nothing; without a quorum nothing is promised.
    const states = statesOf(world);
    if (states.length < quorumOf(world)) return null;
    const staying = states.filter((state) => !hasLeftAlone(state, states, faultsOf(world)));
    // §4.4: a primary has no timer. If too few stay in its view, only a backup can end that view.
    const isOwed = (state: PbftState) =>
      staying.includes(state)
        ? staying.length >= quorumOf(world) || !world.protocol.observe(state).leads
        : this.wasLeftBehind(world, state);
    if (!states.some((state) => state.waiting.length > 0 && isOwed(state))) return null;
    return {
      message: `requests wait, and nothing was executed within ${withinMs} ms`,
      facts: world.correctNodes.map(({ index }) => describe(world, index)),
    };
  }
}

/** The engine performs each lie as a fault, but the paper promises progress in spite of them. */
function wasToleratedLie(world: WorldView): boolean {
  const kind = (world as World).lastFault?.kind;
  const isLie = kind === 'lie' || kind === 'amnesia' || kind === 'twin';
  return isLie && world.nodes.length - world.correctNodes.length <= faultsOf(world);
}

/**
 * §4.5.2: up to f replicas cannot force a change of view. They stand aside until the others have
 * reason for one, and what only they wait for is not promised.
 */
function hasLeftAlone(state: PbftState, states: readonly PbftState[], faults: number): boolean {
  return !state.isActive && states.filter(({ view }) => view >= state.view).length <= faults;
}

/** The correct replicas that are up. */
function statesOf(world: WorldView): PbftState[] {
  return world.correctNodes
    .map(({ index, status }) => (status === 'up' ? pbftState(world, index) : null))
    .filter((state) => state !== null);
}

function describe(world: WorldView, node: number): Fact {
  const name = nodeIdOf(world, node);
  const state = pbftState(world, node);
  if (state === null) return { text: `${name} is down`, node: name };
  const { view, isActive, lastExecuted, waiting } = state;
  const where = isActive ? `is in view ${view}` : `waits for view ${view}`;
  const text = `${name} ${where}, has executed ${lastExecuted}, ${waiting.length} requests wait`;
  return { text, node: name, event: world.eventIndex };
}
