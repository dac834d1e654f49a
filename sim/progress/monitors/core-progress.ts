/** Bounded liveness for any protocol with a log and a leader, seen only through `observe()`. */
import {
  BEYOND_BOUNDS,
  excuseIn,
  isProbe,
  latestFault,
  observe,
  type Fault,
} from '../../faults/index.ts';
import { epochText } from '../../support/values/index.ts';
import { isUnnamed, longestTimeoutUs, omitsDecisions, runFact } from '../../engine/index.ts';
import type {
  Fact,
  FaultAction,
  Finding,
  Invariant,
  Monitor,
  RunFact,
} from '../../engine/index.ts';
import type { World } from '../../engine/index.ts';

/** A search adds this check to a run whose protocol promises it by default. */
export const PROGRESS = 'liveness/core-makes-progress';

/** A put may be lost with its leader, so several are sent. Each has `PROBE_US` to be decided. */
export const PROBES = 4;
export const PROBE_US = 5_000_000;

export const coreMakesProgress: Invariant = {
  id: PROGRESS,
  kind: 'eventually',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'without faults, a quorum decides one of four puts sent to {leader} 5 s apart',
  source: 'after the liveness mode of TigerBeetle VOPR',
  create: () => coreProgressMonitor({ probes: PROBES, eachUs: PROBE_US, isCoreKnown: false }),
};

interface Pace {
  /** The number of puts that must go unanswered on a network without loss. */
  readonly probes: number;
  readonly eachUs: number;
  /** The running nodes are a quorum, whatever they believe. */
  readonly isCoreKnown: boolean;
}

export function coreProgressMonitor(pace: Pace): Monitor {
  return new CoreProgress(pace);
}

/** The value of the run's latest such put, or 0. A rule may demand that no command comes twice. */
export function lastProbeIn({ struck }: World): number {
  for (let link = struck; link !== null; link = link.before) {
    const fault = link.action as Fault;
    if (fault.kind === 'request' && isProbe(fault)) return Number(fault.command['value']) || 0;
  }
  return 0;
}

/** The highest position that a running node knows to be decided. */
export function highestDecided(world: World): number {
  return Math.max(...world.nodes.map(({ index }) => observe(world, index)?.decided ?? 0));
}

/** Without `decided`, a module would seem to make no progress. */
export function showsDecisions(world: World): boolean {
  return world.nodes.some(({ index }) => {
    const seen = observe(world, index);
    return seen !== null && !omitsDecisions(seen);
  });
}

/** Reports that the running nodes have decided nothing for `forUs`. */
function noProgress(world: World, forUs: number): Finding {
  const facts = world.nodes.map(({ id, index }): Fact => {
    const seen = observe(world, index);
    if (seen === null) return { text: `${id} is down`, node: id };
    const { role, decided } = seen;
    const epoch = epochText(world.protocol.name, world.nodes.length, seen.epoch);
    return { text: `${id} is ${role} in epoch ${epoch}, decided up to ${decided}`, node: id };
  });
  const names = world.nodes.filter(({ status }) => status === 'up').map(({ id }) => id);
  const isCut = latestFault(world, 'lasting-cut') !== null;
  const although = isCut ? ', although the links within a quorum are sound' : ' without faults';
  return {
    message:
      `${names.join(', ')} decide nothing after ${highestDecided(world)} ` +
      `in ${forUs / 1000} ms${although}`,
    facts,
    witness: 'no progress',
  };
}

/** A user's protocol has the check by default, and may have too long timeouts for it. */
function mayNeedLonger(world: World, { eachUs }: Pace): boolean {
  const isDefault = world.config.invariants.some(({ id }) => id === PROGRESS);
  return isDefault && isUnnamed(world, PROGRESS) && 2 * longestTimeoutUs(world) > eachUs;
}

/** Needs the whole `World`, which is what the engine passes to a monitor. */
class CoreProgress implements Monitor {
  judged = false;
  private readonly pace: Pace;
  private lastFault: FaultAction | null = null;
  private lastFaultAt = 0;
  /** The number of puts since the last fault or decision, and the deadline of the latest one. */
  private unanswered = 0;
  private deadline = 0;
  private decided = 0;

  constructor(pace: Pace) {
    this.pace = pace;
  }

  afterEvent(world: World, node: number): Finding | null {
    if (world.lastFault !== this.lastFault || world.lastFaultAt !== this.lastFaultAt) {
      this.afterFault(world);
    }
    if (this.unanswered > 0 && (observe(world, node)?.decided ?? 0) > this.decided) {
      this.unanswered = 0;
      this.judged = true;
    }
    return world.now > this.deadline ? this.atStop(world) : null;
  }

  atStop(world: World): Finding | null {
    const probes = this.pace.probes * world.network.lossFactor;
    if (this.unanswered < probes || world.now < this.deadline) return null;
    // A run that ends with skipped time has a last fault without an event.
    if (world.lastFaultAt !== this.lastFaultAt) return null;
    if (world.faultsPending > 0 || !showsDecisions(world)) return null;
    if (!this.pace.isCoreKnown && excuseIn(world)?.kind === 'nodes-down') return null;
    if (mayNeedLonger(world, this.pace)) return null;
    this.judged = true;
    return noProgress(world, probes * this.pace.eachUs);
  }

  tallied(world: World): RunFact[] {
    return showsDecisions(world)
      ? []
      : [runFact('field-unreported', { invariant: PROGRESS, field: 'decided' })];
  }

  fork(): CoreProgress {
    return Object.assign(new CoreProgress(this.pace), this);
  }

  private afterFault(world: World): void {
    // `lastFaultAt` also moves without a new fault, while a schedule withholds an event.
    const fault = world.lastFault === this.lastFault ? null : (world.lastFault as Fault);
    this.lastFault = world.lastFault;
    this.lastFaultAt = world.lastFaultAt;
    if (fault?.kind !== 'request') {
      this.unanswered = 0;
      this.judged = false;
      return;
    }
    if (world.withheldAt === world.now) this.unanswered = 0;
    if (world.struck?.done['skipped'] === BEYOND_BOUNDS) return;
    // A follower may refuse a request, and other commands need not reach the log.
    if (fault.node !== '{leader}' || fault.command.type !== 'put') return;
    if (this.unanswered === 0) this.decided = highestDecided(world);
    else if (world.now < this.deadline) return;
    this.unanswered++;
    this.deadline = world.now + this.pace.eachUs;
  }
}
