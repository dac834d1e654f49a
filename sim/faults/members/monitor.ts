/** Bounded liveness of a class: after the faults, its members decide a new command. */
import type { Fact, FaultAction, Finding, Invariant, Monitor, World } from '../../engine/index.ts';
import type { RunFact } from '../../engine/index.ts';
import { decidersOf } from '../electorate.ts';
import type { Fault } from '../fault.ts';
import { observe, resolveNodes } from '../nodes.ts';
import { excuseIn } from '../owed.ts';
import { isProbe } from '../progress.ts';
import { isBackingOff, viewsIn, type Views } from './backoff.ts';
import { CLUSTER_PROGRESS, MEMBER_PROGRESS, namesMemberProgress } from './checks.ts';
import { PROGRESS_AFTER_LIES } from './checks.ts';
import { WAITS, waitUs } from './commands.ts';
import { goalAfterCommand, goalAtDeadline, hasReached, holeOf, sharedHole } from './goal.ts';
import type { Goal } from './goal.ts';
import { decidedBy, factOf, foremostIn, runningIn, runningMembers } from './standing.ts';

/** The key of the failure in which a committed entry never reaches a voter's log. */
export const LOG_STAYS_BEHIND = 'a log stays behind';

const MAY_WAIT: Fact = {
  text:
    'a replica of PBFT rightly waits if it has left its view alone or doubled its timeout; ' +
    `to allow that, name ${CLUSTER_PROGRESS} in place of this check`,
};

const ASSUMES_MAJORITY: Fact = {
  text: 'a majority is running; if the class needs more nodes, as PBFT may, observe `quorum`',
};

export const everyMemberDecides: Invariant = {
  id: MEMBER_PROGRESS,
  kind: 'eventually',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'after the faults, every running member decides a new command',
  source: 'the definition of consensus; Raft (extended), §5.3',
  create: () => new MemberProgress(false),
};

export const clusterDecides: Invariant = {
  ...everyMemberDecides,
  id: CLUSTER_PROGRESS,
  title: 'after the faults, a member of every quorum decides a new command: f + 1 in PBFT',
  source: 'Castro and Liskov, OSDI 1999, §4.1 and §4.5.2',
  create: () => new MemberProgress(true),
};

export const decidesAfterLies: Invariant = {
  ...clusterDecides,
  id: PROGRESS_AFTER_LIES,
  title: 'after the Byzantine nodes fall silent, f + 1 correct members decide a new command',
};

/** The key that the stall would have if the check ended now. Null if there would be none. */
export function stallSoFar(world: World, id: string): string | null {
  const monitor = world.watchers.find((watcher) => watcher.id === id)?.monitor;
  return monitor instanceof MemberProgress ? monitor.keySoFar(world) : null;
}

/** Only the commands of `sendCommands` start it. A saved failure has them in its schedule. */
class MemberProgress implements Monitor {
  judged = false;
  private lastFault: FaultAction | null = null;
  private lastFaultAt = 0;
  /** The commands since the last fault, the time of the first, and the end of the latest wait. */
  private commands = 0;
  private since = 0;
  private waitsUntil = 0;
  private goal: Goal | null = null;
  /** By node: how far it had decided at the latest command. */
  private decided: readonly number[] = [];
  private hasAcceptedOneDecision = false;
  private viewsAtCommands: readonly Views[] = [];
  /** Some members may stay behind, and timeouts may have grown. */
  private readonly allowsWaiting: boolean;
  private readonly awaited: typeof lateMembers;

  constructor(allowsWaiting: boolean) {
    this.allowsWaiting = allowsWaiting;
    this.awaited = allowsWaiting ? lateUnlessEnough : lateMembers;
  }

  afterEvent(world: World, node: number): Finding | null {
    if (world.lastFault !== this.lastFault || world.lastFaultAt !== this.lastFaultAt) {
      this.afterFault(world);
    }
    const { goal } = this;
    if (this.judged) return null;
    if (goal !== null && hasReached(world, node, goal)) {
      this.judged = this.awaited(world, goal).length === 0;
    }
    return world.now > this.waitsUntil ? this.atStop(world) : null;
  }

  atStop(world: World): Finding | null {
    if (this.judged || this.commands < WAITS.length || world.now < this.waitsUntil) return null;
    // A run that ends with skipped time has a last fault without an event.
    if (world.lastFaultAt !== this.lastFaultAt) return null;
    if (world.faultsPending > 0 || excuseIn(world)?.kind === 'nodes-down') return null;
    const goal = goalAtDeadline(world, this.goal ?? { index: Infinity });
    const late = this.awaited(world, goal);
    const [stuck] = this.awaited(world, goal, (node) => this.isCatchingUp(world, node, goal));
    if (late.length > 0 && (stuck === undefined || hasUnknownMembers(world))) return null;
    const isSlow = late.length > 0 && isBackingOff(world, this.viewsAtCommands);
    if (isSlow && this.allowsWaiting) return null;
    this.judged = true;
    if (stuck === undefined) {
      this.hasAcceptedOneDecision ||= 'old' in goal && goal !== this.goal;
      return null;
    }
    const { key, text } = stallOf(world, stuck, goal);
    const hole = sharedHole(world, stuck);
    const lack = hole === undefined ? '' : `; all running nodes lack position ${hole}`;
    const message = `${text} in ${(this.waitsUntil - this.since) / 1000} ms without faults${lack}`;
    const facts = world.nodes.map(({ index }) => factOf(world, index));
    if (
      'old' in goal &&
      mayBePbft(world, stuck) &&
      (isSlow || lateUnlessEnough(world, goal).length === 0)
    )
      facts.push(MAY_WAIT);
    if ('old' in goal && key === 'no progress' && mayLackQuorum(world))
      facts.push(ASSUMES_MAJORITY);
    return { message, key, facts };
  }

  keySoFar(world: World): string | null {
    const goal = this.goal ?? { index: Infinity };
    if (this.judged || excuseIn(world)?.kind === 'nodes-down') return null;
    const [stuck] = this.awaited(world, goal);
    return stuck === undefined ? null : stallOf(world, stuck, goal).key;
  }

  tallied(): RunFact[] {
    return this.hasAcceptedOneDecision ? ['single-decision'] : [];
  }

  fork(): MemberProgress {
    return Object.assign(new MemberProgress(this.allowsWaiting), this);
  }

  private isCatchingUp(world: World, node: number, goal: Goal): boolean {
    return !hasReached(world, node, goal) && decidedBy(world, node) > (this.decided[node] ?? 0);
  }

  private afterFault(world: World): void {
    // `lastFaultAt` also moves without a new fault, while a schedule withholds an event.
    const fault = world.lastFault === this.lastFault ? null : (world.lastFault as Fault);
    this.lastFault = world.lastFault;
    this.lastFaultAt = world.lastFaultAt;
    const isCommand = fault?.kind === 'request' && isProbe(fault);
    if (!isCommand || world.withheldAt === world.now) {
      this.commands = 0;
      this.viewsAtCommands = [];
    }
    if (!isCommand) {
      this.goal = null;
      this.judged = false;
      return;
    }
    if (this.commands === 0) this.since = world.now;
    else if (world.now < this.waitsUntil) return;
    this.waitsUntil = world.now + waitUs(world, this.commands++);
    this.decided = world.nodes.map(({ index }) => decidedBy(world, index));
    this.viewsAtCommands = [...this.viewsAtCommands, viewsIn(world)];
    const [receiver] = resolveNodes(world, [fault.node]);
    if (receiver === undefined) return;
    this.goal = goalAfterCommand(world, receiver, this.goal, namesMemberProgress(world));
  }
}

/** PBFT needs four nodes, and a quorum of two thirds. */
function mayBePbft(world: World, node: number): boolean {
  const size = world.nodes.length;
  return size >= 4 && 3 * (observe(world, node)?.quorum ?? size) >= 2 * size;
}

/** Whether some nodes are down, and the class does not say how many it needs. */
function mayLackQuorum(world: World): boolean {
  const running = runningIn(world);
  const isUnstated = running.every((node) => observe(world, node)?.quorum === undefined);
  return isUnstated && running.length < world.nodes.length;
}

function lateMembers(world: World, goal: Goal, isExcused?: (node: number) => boolean): number[] {
  const isLate = (node: number): boolean =>
    !hasReached(world, node, goal) || ('old' in goal && holeOf(world, node) !== undefined);
  return runningMembers(world).filter((node) => isLate(node) && isExcused?.(node) !== true);
}

/** Enough members have decided once the others are no quorum. A client of PBFT needs that many. */
function lateUnlessEnough(
  world: World,
  goal: Goal,
  isExcused?: (node: number) => boolean,
): number[] {
  const late = lateMembers(world, goal, isExcused);
  const done = runningMembers(world).filter((node) => !late.includes(node));
  const others = [...world.nodes.keys()].filter((node) => !done.includes(node));
  return decidersOf(world)(others) ? late : [];
}

/** Without `electorates`, a node that has been removed looks like one that is left behind. */
function hasUnknownMembers(world: World): boolean {
  if (observe(world, foremostIn(world))?.electorates !== undefined) return false;
  for (let link = world.struck; link !== null; link = link.before) {
    const fault = link.action as Fault;
    if (fault.kind === 'request' && fault.command.type === 'change-membership') return true;
  }
  return false;
}

function stallOf(world: World, node: number, goal: Goal): { key: string; text: string } {
  const { nodeIds } = world;
  const running = runningIn(world);
  const ahead = running.find((other) => hasReached(world, other, goal));
  if (ahead === undefined) {
    const names = running.map((one) => nodeIds[one]).join(', ');
    return { key: 'no progress', text: `no running node (${names}) decides a new command` };
  }
  const name = nodeIds[node];
  if (hasReached(world, node, goal)) {
    const hole = holeOf(world, node);
    const text = `${name} decides later positions, but does not learn position ${hole}`;
    return { key: 'a hole stays', text };
  }
  const but = `${nodeIds[ahead]} decides a new command, but ${name}`;
  return 'index' in goal && (observe(world, node)?.log?.lastIndex ?? 0) < goal.index
    ? { key: LOG_STAYS_BEHIND, text: `${but} does not get it into its log` }
    : { key: 'a member stays behind', text: `${but} does not` };
}
