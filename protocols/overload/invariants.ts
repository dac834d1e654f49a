/** An overload ends with its cause, or it is a metastable failure. */
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { OverloadOptions, OverloadState } from './index.ts';

export const liveness: Invariant = {
  id: 'overload/liveness',
  title: 'recover_ms after the last fault answers come in time again',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021, §2',
  create: () => new Recovery(new Map()),
};

/** The latest answer of a server: how many there were with it, and when, in microseconds. */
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
      // Whoever has not been asked since says nothing about now.
      const isOld = (this.latest.get(index)?.at ?? 0) < recoveredAt;
      if (isOld || waitedMs <= patienceMs) continue;
      const wait = `${Math.round(waitedMs)} ms`;
      return {
        message:
          `${id} answers after ${wait}, though the fault is over: clients wait for ` +
          `${patienceMs} ms, and ask again`,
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
