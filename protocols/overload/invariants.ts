/** An overload ends with its cause, or it is a metastable failure. */
import type { Finding, Invariant, Monitor, World, WorldView } from '../../sim/engine/index.ts';
import type { OverloadOptions, OverloadState } from './index.ts';

export const liveness: Invariant = {
  id: 'overload/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'answers are on time again recover_ms after the last fault',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021, §2',
  create: (world) => new Recovery(roundTripMsOf(world as World)),
};

/** What a server has done. Replaced, never changed, because forks share it. */
interface Served {
  /** Its number of answers. */
  readonly answers: number;
  readonly isBusy: boolean;
  /** When it last answered, and when it began the current request, in microseconds. */
  readonly answeredAt: number;
  readonly begunAt: number;
  /** Of its answers after `recoveredAt`: how many more were late than on time at their clients. */
  readonly lateSurplus: number;
}

const IDLE: Served = { answers: 0, isBusy: false, answeredAt: -1, begunAt: 0, lateSurplus: 0 };

/** The median round trip of the nearest client. */
function roundTripMsOf({ config: { network } }: World): number {
  return (2 * Math.min(network.latencyUs, ...(network.regionLatencyUs?.flat() ?? []))) / 1000;
}

/** From when answers must be on time, in microseconds. */
function recoveredAt({ faultsPending, lastFaultAt, options }: WorldView): number {
  return faultsPending > 0 ? Infinity : lastFaultAt + (options as OverloadOptions).recoverMs * 1000;
}

/** O(1) after an event. */
class Recovery implements Monitor {
  judged = false;
  /** Until a server answers in the time in which it must have recovered. */
  isVacuous = true;
  private readonly roundTripMs: number;
  private servers = new Map<number, Served>();

  constructor(roundTripMs: number) {
    this.roundTripMs = roundTripMs;
  }

  afterEvent(world: WorldView, node: number): null {
    const state = (world.nodes[node]?.state ?? null) as OverloadState | null;
    const before = this.servers.get(node) ?? IDLE;
    const answers = state === null ? 0 : state.inTime + state.late;
    const isBusy = state !== null && state.queue.length > 0;
    if (state === null || answers < before.answers) this.servers.delete(node);
    else if (answers > before.answers) {
      const { now, options } = world;
      const isLate = state.waitedMs + this.roundTripMs > (options as OverloadOptions).patienceMs;
      const earlier = before.answeredAt < recoveredAt(world) ? 0 : before.lateSurplus;
      const lateSurplus = earlier + (isLate ? 1 : -1);
      this.servers.set(node, { answers, isBusy, answeredAt: now, begunAt: now, lateSurplus });
    } else if (isBusy !== before.isBusy) {
      this.servers.set(node, { ...before, isBusy, begunAt: world.now });
    }
    return null;
  }

  atStop(world: WorldView): Finding | null {
    const since = recoveredAt(world);
    if (world.now < since) return null;
    this.judged = true;
    this.isVacuous = [...this.servers.values()].every(({ answeredAt }) => answeredAt < since);
    for (const { id, index, state, status } of world.nodes) {
      if (state === null) continue;
      const served = this.servers.get(index) ?? IDLE;
      const problem =
        (status === 'up' ? this.stall(world, served) : null) ??
        (served.answeredAt < since ? null : this.delay(world, served, state as OverloadState));
      if (problem === null) continue;
      const { queue, late } = state as OverloadState;
      return {
        message: `${id} ${problem}`,
        facts: [
          { text: `${id} has given ${late} answers too late`, node: id },
          { text: `${queue.length} requests wait at ${id}`, node: id },
        ],
      };
    }
    return null;
  }

  fork(): Recovery {
    const copy = new Recovery(this.roundTripMs);
    copy.judged = this.judged;
    copy.isVacuous = this.isVacuous;
    copy.servers = new Map(this.servers);
    return copy;
  }

  private stall(world: WorldView, { isBusy, begunAt }: Served): string | null {
    const { serviceMs, patienceMs } = world.options as OverloadOptions;
    const silentMs = (world.now - Math.max(begunAt, recoveredAt(world))) / 1000;
    if (!isBusy || silentMs <= serviceMs + patienceMs) return null;
    return `has answered no request for ${Math.round(silentMs)} ms although the fault is over`;
  }

  /** One round trip may be faster than the median, so the network counts only for most answers. */
  private delay(
    world: WorldView,
    { lateSurplus }: Served,
    { waitedMs }: OverloadState,
  ): string | null {
    const { patienceMs } = world.options as OverloadOptions;
    const timeout = `clients time out after ${patienceMs} ms`;
    if (waitedMs > patienceMs) {
      const wait = `${Math.round(waitedMs)} ms`;
      return `answers after ${wait} although the fault is over: ${timeout} and retry`;
    }
    if (lateSurplus <= 0) return null;
    return `gives most answers too late: ${timeout}; the network takes ${this.roundTripMs} ms`;
  }
}
