/** An overload ends with its cause, or it is a metastable failure. */
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { OverloadOptions, OverloadState } from './index.ts';

export const liveness: Invariant = {
  id: 'overload/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'answers are on time again recover_ms after the last fault',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021, §2',
  create: () => new Recovery(new Map()),
};

/** A server's number of answers, and the time of the latest one in microseconds. */
interface Latest {
  readonly answers: number;
  readonly at: number;
}

/** O(1) after an event. */
class Recovery implements Monitor {
  judged = false;
  private readonly latest: Map<number, Latest>;

  constructor(latest: Map<number, Latest>) {
    this.latest = latest;
  }

  afterEvent(world: WorldView, node: number): null {
    const state = (world.nodes[node]?.state ?? null) as OverloadState | null;
    const answers = state === null ? 0 : state.inTime + state.late;
    if (answers !== this.latest.get(node)?.answers) {
      this.latest.set(node, { answers, at: world.now });
    }
    return null;
  }

  atStop(world: WorldView): Finding | null {
    const { patienceMs, recoverMs } = world.options as OverloadOptions;
    const recoveredAt = world.lastFaultAt + recoverMs * 1000;
    if (world.faultsPending > 0 || world.now < recoveredAt) return null;
    this.judged = true;
    for (const { id, index, state } of world.nodes) {
      if (state === null) continue;
      const { waitedMs, queue, late } = state as OverloadState;
      // A server that has not answered since then gives no evidence either way.
      const isOld = (this.latest.get(index)?.at ?? 0) < recoveredAt;
      if (isOld || waitedMs <= patienceMs) continue;
      const wait = `${Math.round(waitedMs)} ms`;
      return {
        message:
          `${id} answers after ${wait} although the fault is over: clients time out after ` +
          `${patienceMs} ms and retry`,
        facts: [
          { text: `${id} has given ${late} answers too late`, node: id },
          { text: `${queue.length} requests wait at ${id}`, node: id },
        ],
      };
    }
    return null;
  }

  fork(): Recovery {
    const copy = new Recovery(new Map(this.latest));
    copy.judged = this.judged;
    return copy;
  }
}
