/** Bounded liveness for any protocol with a log and a leader, seen only through `observe()`. */
import { epochText } from '../support/values/index.ts';
import { omitsDecisions, runFact } from '../engine/index.ts';
import type { Fact, FaultAction, Finding, Invariant, Monitor, RunFact } from '../engine/index.ts';
import type { World } from '../engine/index.ts';
import { decidersOf } from './electorate.ts';
import type { Fault, RequestFault } from './fault.ts';
import { observe } from './nodes.ts';
import { BEYOND_BOUNDS } from './performed.ts';

/** A search checks this invariant by itself, so it needs no monitor there. */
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
  create: () => new CoreProgress(),
};

const PROBE_KEY = 'progress';

export function isProbe({ command }: RequestFault): boolean {
  return command.type === 'put' && command['key'] === PROBE_KEY;
}

/** The put with this number, counted from 1. */
export function probe(value: number): RequestFault {
  return { kind: 'request', node: '{leader}', command: { type: 'put', key: PROBE_KEY, value } };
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
export function noProgress(world: World, forUs: number): Finding {
  const facts = world.nodes.map(({ id, index }): Fact => {
    const seen = observe(world, index);
    if (seen === null) return { text: `${id} is down`, node: id };
    const { role, decided } = seen;
    const epoch = epochText(world.protocol.name, world.nodes.length, seen.epoch);
    return { text: `${id} is ${role} in epoch ${epoch}, decided up to ${decided}`, node: id };
  });
  const names = world.nodes.filter(({ status }) => status === 'up').map(({ id }) => id);
  return {
    message:
      `${names.join(', ')} decide nothing after ${highestDecided(world)} ` +
      `in ${forUs / 1000} ms without faults`,
    facts,
    witness: 'no progress',
  };
}

/** Needs the whole `World`, which is what the engine passes to a monitor. */
class CoreProgress implements Monitor {
  judged = false;
  private lastFault: FaultAction | null = null;
  private lastFaultAt = 0;
  /** The number of puts since the last fault or decision, and the deadline of the latest one. */
  private unanswered = 0;
  private deadline = 0;
  private decided = 0;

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
    if (this.unanswered < PROBES * world.network.lossFactor || world.now < this.deadline)
      return null;
    // A run that ends with skipped time has a last fault without an event.
    if (world.lastFaultAt !== this.lastFaultAt) return null;
    if (world.faultsPending > 0 || !showsDecisions(world)) return null;
    const running = world.nodes.filter(({ status }) => status === 'up').map(({ index }) => index);
    if (!decidersOf(world)(running)) return null;
    this.judged = true;
    return noProgress(world, PROBES * PROBE_US);
  }

  tallied(world: World): RunFact[] {
    return showsDecisions(world)
      ? []
      : [runFact('field-unreported', { invariant: PROGRESS, field: 'decided' })];
  }

  fork(): CoreProgress {
    return Object.assign(new CoreProgress(), this);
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
    this.deadline = world.now + PROBE_US;
  }
}
