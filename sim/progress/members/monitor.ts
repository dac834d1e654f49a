/** Bounded liveness of a class: after the faults, its members decide a new command. */
import { isUnnamed, LONG_TIMER, noteOutcome, STALL_EXCUSED } from '../../engine/index.ts';
import { STALLED, stopsAt, TIMEOUT_UNSTATED, UnderSearch } from '../../engine/index.ts';
import type { Fact, FaultAction, Finding, Invariant, RunFact, World } from '../../engine/index.ts';
import {
  decidersOf,
  excuseIn,
  isLying,
  isProbe,
  observe,
  resolveNodes,
  type Fault,
} from '../../faults/index.ts';
import { CLUSTER_PROGRESS, isMemberCheck, MEMBER_PROGRESS, PROGRESS_AFTER_LIES } from './checks.ts';
import { WAITS, waitUs, type Paced } from './commands.ts';
import { goalAfterCommand, goalAtDeadline, hasReached, holeOf, sharedHole } from './goal.ts';
import { hasLog, hasOnlyElected, type Goal } from './goal.ts';
import { affordableUs, patienceOf, timersOf, unitUs } from './patience.ts';
import type { Patience, Since } from './patience.ts';
import { decidedBy, factOf, foremostIn, runningIn, runningMembers } from './standing.ts';

export const NO_PROGRESS = 'no progress';

/** The deadline, in timeouts. `WAITS` adds up to about as many units. */
const TIMEOUTS = 20;
/** A Raft whose leader has appended none of this many commands only elects. */
const COMMANDS_OF_ELECTION = 6;
/** From this view on, a doubled timeout outlasts the last two waits of the check. */
const SLOW_VIEW = 4;

const MAY_WAIT: Fact = {
  text:
    'a replica of PBFT rightly waits if it has left its view alone; ' +
    `to allow that, name ${CLUSTER_PROGRESS} in place of this check`,
};

export const everyMemberDecides: Invariant = {
  id: MEMBER_PROGRESS,
  kind: 'eventually',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'after the faults, every running member decides a new command',
  source: 'the definition of consensus; Raft (extended), §5.3',
  create: () => new MemberProgress(MEMBER_PROGRESS),
};

export const clusterDecides: Invariant = {
  ...everyMemberDecides,
  id: CLUSTER_PROGRESS,
  title: 'after the faults, a member of every quorum decides a new command: f + 1 in PBFT',
  source: 'Castro and Liskov, OSDI 1999, §4.1 and §4.5.2',
  create: () => new MemberProgress(CLUSTER_PROGRESS),
};

export const decidesAfterLies: Invariant = {
  ...clusterDecides,
  id: PROGRESS_AFTER_LIES,
  holdsDespiteLies: true,
  title: 'while the Byzantine nodes lie, and after that, f + 1 correct members decide a command',
  create: () => new MemberProgress(PROGRESS_AFTER_LIES),
};

/** The key that the stall would have if the check ended now. Null if there would be none. */
export function stallSoFar(world: World, id: string): string | null {
  const monitor = world.watchers.find((watcher) => watcher.id === id)?.monitor;
  return monitor instanceof MemberProgress ? monitor.keySoFar(world) : null;
}

/** Only the commands of `sendCommands` start it. A saved failure has them in its schedule. */
class MemberProgress implements Paced {
  judged = false;
  hasGivenUp = false;
  overtimeUs = 0;
  private lastFault: FaultAction | null = null;
  private lastFaultAt = 0;
  /** The commands since the last fault, the moment of the first, and the end of the latest wait. */
  private commands = 0;
  private since: Since = { at: 0, event: 0 };
  private waitsUntil = 0;
  private goal: Goal | null = null;
  /** By node: how far it had decided at the latest command. */
  private decided: readonly number[] = [];
  private hasAcceptedOneDecision = false;
  /** The latest view at the first command. */
  private firstView = 0;
  private readonly id: string;
  /** Some members may stay behind, as those of PBFT do. */
  private readonly allowsWaiting: boolean;
  private readonly awaited: typeof lateMembers;

  constructor(id: string) {
    this.id = id;
    this.allowsWaiting = id !== MEMBER_PROGRESS;
    this.awaited = this.allowsWaiting ? lateUnlessEnough : lateMembers;
  }

  afterEvent(world: World, node: number): Finding | null {
    if (world.lastFault !== this.lastFault || world.lastFaultAt !== this.lastFaultAt) {
      this.afterFault(world);
    }
    const { goal } = this;
    if (this.judged || this.hasGivenUp) return null;
    if (goal !== null && hasReached(world, node, goal)) {
      this.judged = this.awaited(world, goal).length === 0;
    }
    return world.now > this.waitsUntil ? this.atStop(world) : null;
  }

  atStop(world: World): Finding | null {
    if (this.judged || this.hasGivenUp || world.now < this.waitsUntil) return null;
    this.hasGivenUp = this.commands >= COMMANDS_OF_ELECTION && hasOnlyElected(world);
    if (this.hasGivenUp || this.commands < WAITS.length) return null;
    this.overtimeUs = 0;
    // A run that ends with skipped time has a last fault without an event.
    if (world.lastFaultAt !== this.lastFaultAt) return null;
    if (world.faultsPending > 0 || excuseIn(world)?.kind === 'nodes-down') return null;
    const goal = goalAtDeadline(world, this.goal ?? { index: Infinity });
    const late = this.awaited(world, goal);
    const [stuck] = this.awaited(world, goal, (node) => this.isCatchingUp(world, node, goal));
    if (late.length > 0 && (stuck === undefined || hasUnknownMembers(world))) return null;
    if (stuck !== undefined)
      return this.needsMoreTime(world) ? null : this.stall(world, stuck, goal);
    this.judged = true;
    this.hasAcceptedOneDecision ||= 'old' in goal && goal !== this.goal;
    return null;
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
    return Object.assign(new MemberProgress(this.id), this);
  }

  private needsMoreTime(world: World): boolean {
    const needed = isEndOfSchedule(world) ? 0 : this.patience(world);
    if (typeof needed === 'number') {
      if (needed <= Math.max(TIMEOUTS * unitUs(world), world.now - this.since.at)) return false;
      this.overtimeUs = 1000 * Math.ceil(needed / TIMEOUTS / 1000);
      return true;
    }
    const { id: invariant } = this;
    const isBackoff = needed === 'backoff';
    if (stopsAt(world.config, isBackoff ? STALL_EXCUSED : TIMEOUT_UNSTATED, invariant))
      return false;
    if (isBackoff) noteOutcome(world, { invariant, outcome: 'excused', cause: LONG_TIMER });
    else noteOutcome(world, { invariant, outcome: 'stalled', cause: TIMEOUT_UNSTATED });
    this.hasGivenUp = true;
    return true;
  }

  /** The time since the first command that the timeouts of the nodes may take. */
  private patience(world: World): Patience {
    // PBFT is past its f faulty primaries after f + 1 views.
    const views = this.allowsWaiting ? Math.floor((world.nodes.length - 1) / 3) + 1 : TIMEOUTS;
    // Each view takes an event, so only a lie can have led to a later one, and to its long timers.
    const reachable = this.id === PROGRESS_AFTER_LIES ? this.since.event : Infinity;
    const lastView = Math.min(this.firstView, reachable) + views;
    const waiting = runningIn(world).filter((node) => viewOf(world, node) <= lastView);
    const ofTimers = patienceOf(world, waiting, this.since, TIMEOUTS);
    if (typeof ofTimers !== 'number') return ofTimers;
    // A class may count a timeout in ticks, or compare it with the clock at each. It has then
    // backed off at most by the time that the run has lasted.
    const mayCount = timersOf(world, waiting).some((one) => this.allowsWaiting || one.isRoutine);
    if (!mayCount || this.firstView < SLOW_VIEW) return ofTimers;
    return Math.max(ofTimers, Math.min(TIMEOUTS * this.since.at, affordableUs(world, this.since)));
  }

  private stall(world: World, stuck: number, goal: Goal): Finding | null {
    const { key, text } = stallOf(world, stuck, goal);
    if (key !== NO_PROGRESS && !this.allowsWaiting && mayStayBehind(world)) {
      noteOutcome(world, { invariant: MEMBER_PROGRESS, outcome: 'stalled', cause: 'unasked' });
      world.excused = [...(world.excused ?? []), MEMBER_PROGRESS];
      return null;
    }
    this.judged = true;
    const hole = sharedHole(world, stuck);
    const lack = hole === undefined ? '' : `; all running nodes lack position ${hole}`;
    const ms = (this.waitsUntil - this.since.at) / 1000;
    const faults = isLying(world) ? 'with no fault but lies' : 'without faults';
    const message = `${text} in ${ms} ms ${faults}${lack}`;
    const facts = world.nodes.map(({ index }) => factOf(world, index));
    if ('old' in goal && mayBePbft(world, stuck) && lateUnlessEnough(world, goal).length === 0)
      facts.push(MAY_WAIT);
    return { message, key, facts };
  }

  private isCatchingUp(world: World, node: number, goal: Goal): boolean {
    return !hasReached(world, node, goal) && decidedBy(world, node) > (this.decided[node] ?? 0);
  }

  private afterFault(world: World): void {
    // `lastFaultAt` also moves without a new fault, while a schedule withholds an event.
    const fault = world.lastFault === this.lastFault ? null : (world.lastFault as Fault);
    this.lastFault = world.lastFault;
    this.lastFaultAt = world.lastFaultAt;
    const isTolerated = fault?.kind === 'lie' && this.id === PROGRESS_AFTER_LIES && isLying(world);
    if (isTolerated && world.withheldAt !== world.now) return;
    const isCommand = fault?.kind === 'request' && isProbe(fault);
    if (!isCommand || world.withheldAt === world.now) {
      this.commands = 0;
      this.hasGivenUp = false;
      this.overtimeUs = 0;
    }
    if (!isCommand) {
      this.goal = null;
      this.judged = false;
      return;
    }
    if (this.commands === 0) {
      this.since = { at: world.now, event: world.eventIndex };
      this.firstView = Math.max(0, ...runningIn(world).map((node) => viewOf(world, node)));
    } else if (world.now < this.waitsUntil) return;
    this.waitsUntil = world.now + (waitUs(world, this.commands++) || this.overtimeUs);
    this.decided = world.nodes.map(({ index }) => decidedBy(world, index));
    const [receiver] = resolveNodes(world, [fault.node]);
    if (receiver === undefined) return;
    this.goal = goalAfterCommand(world, receiver, this.goal);
  }
}

function viewOf(world: World, node: number): number {
  return observe(world, node)?.epoch ?? 0;
}

/** A schedule that sends the commands itself says by its duration how long they may take. */
function isEndOfSchedule(world: World): boolean {
  const { lastsUs = Infinity, named = [] } = world.config;
  const leftUs = lastsUs - world.now;
  return (
    [...named].some(isMemberCheck) &&
    !(world.director instanceof UnderSearch) &&
    leftUs >= 0 &&
    leftUs <= unitUs(world)
  );
}

/** A Paxos may have members that never learn. Whether this one does, only its author can say. */
function mayStayBehind(world: World): boolean {
  const isAsked = !isUnnamed(world, MEMBER_PROGRESS) || world.config.stopsAtWarning === STALLED;
  return !isAsked && !hasLog(world);
}

/** PBFT needs four nodes, and a quorum of two thirds. */
function mayBePbft(world: World, node: number): boolean {
  const size = world.nodes.length;
  return size >= 4 && 3 * (observe(world, node)?.quorum ?? size) >= 2 * size;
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
    return { key: NO_PROGRESS, text: `no running node (${names}) decides a new command` };
  }
  const name = nodeIds[node];
  if (hasReached(world, node, goal)) {
    const hole = holeOf(world, node);
    const text = `${name} decides later positions, but does not learn position ${hole}`;
    return { key: 'a hole stays', text };
  }
  const but = `${nodeIds[ahead]} decides a new command, but ${name}`;
  return 'index' in goal && (observe(world, node)?.log?.lastIndex ?? 0) < goal.index
    ? { key: 'a log stays behind', text: `${but} does not get it into its log` }
    : { key: 'a member stays behind', text: `${but} does not` };
}
