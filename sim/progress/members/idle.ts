/**
 * Bounded liveness of an idle cluster: its members learn what the leader has decided. A new command
 * would repair a member that has missed a message which is sent only once, so none is sent.
 */
import { IDLE_LAG, noteOutcome, stopsAt, TIMEOUT_UNSTATED } from '../../engine/index.ts';
import type { Finding, Invariant, Monitor, World } from '../../engine/index.ts';
import { activePartitions, observe, resolveNodes } from '../../faults/index.ts';
import { showsDecisions } from '../monitors/core-progress.ts';
import { hasLog, reachOf } from './goal.ts';
import { patienceOf, unitUs, type Patience, type Since } from './patience.ts';
import { factOf, foremostIn, runningIn, runningMembers } from './standing.ts';

export const IDLE_PROGRESS = 'liveness/idle-members-catch-up';

/** A member that comes no closer for this many units of the other checks stays behind. */
const UNITS = 5;

export const idleMembersCatchUp: Invariant = {
  id: IDLE_PROGRESS,
  kind: 'eventually',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'without faults or commands, every running member learns what its leader has decided',
  source: 'Raft (extended), §5.3; Paxos Made Simple, §2.3',
  create: () => new IdleMembers(true),
};

/** For code whose members may rightly learn late. One that stays behind is only told. */
export function unaskedIdleMonitor({ config }: World): Monitor {
  return new IdleMembers(stopsAt(config, IDLE_LAG, IDLE_PROGRESS));
}

/** How long a member may stay behind without coming closer, in microseconds. */
export function idleDeadlineUs(world: World): number {
  return UNITS * unitUs(world);
}

/** The same, or more for nodes with long timers. */
export function idlePatience(world: World, since: Since): Patience {
  const ofTimers = patienceOf(world, runningIn(world), since, UNITS);
  return typeof ofTimers === 'number' ? Math.max(idleDeadlineUs(world), ofTimers) : ofTimers;
}

/** Members are compared with the leader, or without a log with the node that knows most. */
export function referenceIn(world: World): number | undefined {
  if (!showsDecisions(world)) return undefined;
  return hasLog(world) ? resolveNodes(world, ['{leader}'])[0] : foremostIn(world);
}

/** The running members that this node reaches, and that have decided less than `reach`. */
export function laggingMembers(world: World, node: number, reach = reachOf(world, node)): number[] {
  const partitions = activePartitions(world);
  const isConnected = (other: number): boolean =>
    !partitions.some(({ severs }) => severs(node, other) || severs(other, node));
  return runningMembers(world).filter(
    (other) => !world.isByzantine(other) && isConnected(other) && reachOf(world, other) < reach,
  );
}

/** How far a member had got, and since when. */
interface Lag {
  readonly reach: number;
  readonly lastIndex: number;
  readonly since: number;
}

/** O(nodes) after an event, until it is judged. */
class IdleMembers implements Monitor {
  judged = false;
  private readonly fails: boolean;
  private struck: World['struck'] = null;
  private lastFaultAt = -1;
  private lookedAt = 0;
  private calmSince: Since = { at: 0, event: 0 };
  /** The node that members are compared with, its epoch, and how far it had got at first. */
  private mark: (Pick<Lag, 'reach' | 'since'> & { node: number; epoch: number }) | null = null;
  /** By member. Replaced, never mutated, because forks share it. */
  private lags: ReadonlyMap<number, Lag> = new Map();

  constructor(fails: boolean) {
    this.fails = fails;
  }

  afterEvent(world: World): Finding | null {
    const since = Math.max(this.lookedAt, world.lastFaultAt);
    this.lookedAt = world.now;
    const hasNewFault = world.struck !== this.struck || world.lastFaultAt !== this.lastFaultAt;
    if (hasNewFault || world.faultsPending > 0) this.beginAnew(world);
    if (this.judged || world.faultsPending > 0) return null;
    const node = referenceIn(world);
    const seen = node === undefined ? null : observe(world, node);
    if (node === undefined || seen === null) return null;
    if (this.mark?.node !== node || this.mark.epoch !== seen.epoch) {
      this.mark = { node, epoch: seen.epoch, reach: reachOf(world, node), since };
      this.lags = new Map();
    }
    // While clients write, a member always trails the leader, so it need only reach the mark.
    const isLoaded = world.clients.length > 0;
    this.follow(world, laggingMembers(world, node, isLoaded ? this.mark.reach : undefined), since);
    const deadlineUs = idleDeadlineUs(world);
    const stuck = [...this.lags].find(([, lag]) => world.now - lag.since > deadlineUs);
    if (stuck !== undefined) return this.whileStuck(world, node, ...stuck);
    const hasWaited = world.now - this.mark.since > deadlineUs;
    this.judged = this.lags.size === 0 && (isLoaded || hasWaited || isSettled(world, node));
    return null;
  }

  atStop(world: World): Finding | null {
    return this.afterEvent(world);
  }

  fork(): IdleMembers {
    return Object.assign(new IdleMembers(this.fails), this);
  }

  private beginAnew({ struck, lastFaultAt, now, eventIndex }: World): void {
    this.calmSince = { at: now, event: eventIndex };
    this.struck = struck;
    this.lastFaultAt = lastFaultAt;
    this.judged = false;
    this.mark = null;
  }

  /** A member that was not behind at the last look has been so since now. */
  private follow(world: World, lagging: readonly number[], firstLookAt: number): void {
    const isFirstLook = this.mark?.since === firstLookAt && this.lags.size === 0;
    const lags = lagging.map((member): [number, Lag] => {
      const reach = reachOf(world, member);
      const lastIndex = observe(world, member)?.log?.lastIndex ?? 0;
      const before = this.lags.get(member);
      if (before?.reach === reach && before.lastIndex === lastIndex) return [member, before];
      return [member, { reach, lastIndex, since: isFirstLook ? firstLookAt : world.now }];
    });
    this.lags = new Map(lags);
  }

  private whileStuck(world: World, ahead: number, member: number, lag: Lag): Finding | null {
    const patience = idlePatience(world, this.calmSince);
    if (patience === 'backoff') return null;
    if (patience !== 'unknown') {
      return world.now - lag.since > patience ? this.report(world, ahead, member, patience) : null;
    }
    if (!this.fails || stopsAt(world.config, TIMEOUT_UNSTATED, IDLE_PROGRESS)) {
      return this.report(world, ahead, member, idleDeadlineUs(world));
    }
    this.judged = true;
    noteOutcome(world, { invariant: IDLE_PROGRESS, outcome: 'stalled', cause: TIMEOUT_UNSTATED });
    return null;
  }

  private report(world: World, ahead: number, member: number, deadlineUs: number): Finding | null {
    this.judged = true;
    if (!this.fails) {
      noteOutcome(world, { invariant: IDLE_PROGRESS, outcome: 'stalled', cause: 'idle' });
      return null;
    }
    const { nodeIds } = world;
    return {
      message:
        `${nodeIds[member]} does not learn what ${nodeIds[ahead]} has decided, ` +
        `in ${Math.round(deadlineUs / 1000)} ms without faults or commands`,
      key: 'a member stays behind',
      facts: world.nodes.map(({ index }) => factOf(world, index)),
    };
  }
}

/** Whether the members follow this leader, and it has no entry of its term left to commit. */
function isSettled(world: World, leader: number): boolean {
  const { log = null, epoch, decided = 0 } = observe(world, leader) ?? {};
  if (log === null) return true;
  const isPending = log.lastIndex > decided && log.termAt(log.lastIndex) === epoch;
  return !isPending && runningMembers(world).every((one) => observe(world, one)?.epoch === epoch);
}
