/**
 * Bounded liveness: pending requests are executed soon after the last fault ends, even if up to f
 * Byzantine replicas keep misbehaving.
 */
import { mix, mixNumber } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { PbftOptions } from '../options.ts';
import type { PbftState } from '../state.ts';
import {
  allowedUs,
  attemptsOf,
  boundMs,
  standings,
  statesOf,
  TIMEOUTS,
  wasToleratedLie,
} from './progress.ts';
import { faultsOf, pbftState, quorumOf } from './replicas.ts';

/** After this many attempts, the replicas that have replied know that the client needs more. */
const ATTEMPTS = 3;

/** It assumes that events run in virtual-time order and that a quorum of correct replicas is up. */
export const liveness: Invariant = {
  id: 'pbft/liveness',
  holdsOnceJudged: true,
  deadlineMs: (cluster) => boundMs(cluster, TIMEOUTS),
  needsOnlyQuorum: true,
  title: `while requests wait, one is executed within ${TIMEOUTS} timeouts of the last fault`,
  source: 'Castro and Liskov 1999, §3 and §4.5.2',
  correctOnly: true,
  create: () => new LivenessMonitor(),
};

class LivenessMonitor implements Monitor {
  /** Whether the run has tested the property since its last fault. */
  judged = false;
  /** Since when requests have waited without any execution, in microseconds, or -1. */
  private since = -1;
  private deadline = 0;
  private lastFaultAt = -1;
  private lastFault: World['lastFault'] = null;
  private executed = 0;
  /**
   * The last wait has ended, perhaps with a number that another replica executed before the fault.
   * That counts only when the run stops, or a search would end its check before a new request.
   */
  private hasCaughtUp = false;
  /** By replica: since when it has had pending requests, in microseconds, or -1. */
  private waitingSince: number[] = [];
  private waitingCount = 0;
  /** By replica: when it was last observed active in a view, in microseconds. */
  private activeAt: number[] = [];

  /** Usually O(1): only the replica of this event is examined, except at deadlines. */
  afterEvent(world: WorldView, node: number): Finding | null {
    const isFaulty = world.faultsPending > 0;
    this.noteFaults(world);
    const state = pbftState(world, node);
    this.note(world, node, state !== null && state.waiting.length > 0);
    if (state?.isActive === true) this.activeAt[node] = world.now;
    const executed = state?.lastExecuted ?? 0;
    if (executed > this.executed) {
      this.executed = executed;
      this.judged = !isFaulty;
      this.since = -1;
    }
    if (isFaulty) return null;
    if (this.waitingCount === 0) {
      this.hasCaughtUp ||= this.since >= 0 && state !== null;
      this.since = -1;
    } else if (this.since < 0) this.begin(world);
    return this.judge(world);
  }

  atStop(world: WorldView): Finding | null {
    this.noteFaults(world);
    this.judged ||= this.hasCaughtUp && this.waitingCount === 0;
    return this.judge(world);
  }

  fork(): Monitor {
    const copy = new LivenessMonitor();
    copy.judged = this.judged;
    copy.since = this.since;
    copy.lastFaultAt = this.lastFaultAt;
    copy.lastFault = this.lastFault;
    copy.deadline = this.deadline;
    copy.executed = this.executed;
    copy.hasCaughtUp = this.hasCaughtUp;
    copy.waitingSince = this.waitingSince.slice();
    copy.waitingCount = this.waitingCount;
    copy.activeAt = this.activeAt.slice();
    return copy;
  }

  hash(): number {
    return this.since < 0 ? 0 : mix(mixNumber(1, this.deadline), this.executed);
  }

  /** Starts anew after each fault. A run that ends with a skip of time has one without an event. */
  private noteFaults(world: WorldView): void {
    const isNew = world.lastFaultAt !== this.lastFaultAt && !wasToleratedLie(world, this.lastFault);
    this.lastFaultAt = world.lastFaultAt;
    this.lastFault = (world as World).lastFault;
    if (!isNew && world.faultsPending === 0) return;
    this.judged = false;
    this.hasCaughtUp = false;
    this.since = -1;
  }

  private note(world: WorldView, node: number, isWaiting: boolean): void {
    const wasWaiting = (this.waitingSince[node] ?? -1) >= 0;
    if (wasWaiting === isWaiting) return;
    this.waitingSince[node] = isWaiting ? world.now : -1;
    this.waitingCount += isWaiting ? 1 : -1;
  }

  /**
   * With read-only requests a client needs a quorum of replies. A lagging replica must therefore
   * catch up for a client that keeps asking, if it stays in the view for one timeout after the last
   * fault.
   */
  private wasLeftBehind(world: WorldView, { self, lastExecuted, options }: PbftState): boolean {
    const stayedUs = (this.activeAt[world.nodeIds.indexOf(self)] ?? 0) - world.lastFaultAt;
    const lags = lastExecuted < this.executed;
    if (options.readOnly !== true || !lags || stayedUs < options.viewChangeMs * 1000) return false;
    const enough = ATTEMPTS * (world.network?.lossFactor ?? 1);
    return attemptsOf(world).some(({ attempt }) => attempt > enough);
  }

  private begin(world: WorldView): void {
    this.since = world.now;
    this.deadline = world.now + allowedUs(world, TIMEOUTS);
  }

  private judge(world: WorldView): Finding | null {
    if (this.since < 0 || world.now <= this.deadline) return null;
    const { since, deadline } = this;
    this.since = -1;
    // Ignore replicas that have crashed since. Without a quorum, progress is not guaranteed.
    const states = statesOf(world);
    if (states.length < quorumOf(world)) return null;
    const staying = states.filter((state) => !hasLeftAlone(state, states, faultsOf(world)));
    // §4.4 gives a primary no timer. If too few stay in its view, a backup must end that view.
    const isOwed = (state: PbftState) =>
      staying.includes(state)
        ? staying.length >= quorumOf(world) || !world.protocol.observe(state).leads
        : this.wasLeftBehind(world, state);
    const owed = states.filter((state) => state.waiting.length > 0 && isOwed(state));
    if (owed.length === 0) return null;
    // A replica that is owed nothing may have begun the period, long before these had a request.
    const owedSince = Math.min(
      ...owed.map(({ self }) => this.waitingSince[world.nodeIds.indexOf(self)] ?? since),
    );
    if (owedSince - since > 1000 * (world.options as PbftOptions).viewChangeMs) {
      this.since = owedSince;
      this.deadline = owedSince + (deadline - since);
      return this.judge(world);
    }
    return {
      message: `requests are waiting, but none was executed within ${(deadline - since) / 1000} ms`,
      facts: standings(world),
    };
  }
}

/**
 * §4.5.2: f replicas or fewer cannot force a view change. They stay inactive until others join
 * them, and requests that only they hold are not guaranteed to execute.
 */
function hasLeftAlone(state: PbftState, states: readonly PbftState[], faults: number): boolean {
  return !state.isActive && states.filter(({ view }) => view >= state.view).length <= faults;
}
