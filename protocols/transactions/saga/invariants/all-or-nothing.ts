/** A saga ends only with all of its steps done, or with none. */
import { diskOf } from '../../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import type { Table } from '../../../common/index.ts';
import type { SagaRecord, SagaState } from '../state.ts';
import { durableOf, findingAt } from './disks.ts';

export const allOrNothing: Invariant = {
  id: 'saga/all-or-nothing',
  title: 'when a saga ends, either all of its steps are done or none is',
  source: 'Garcia-Molina and Salem 1987, §2',
  create: () => new AllOrNothing(new Map()),
};

/** O(steps × nodes) for each saga that ends. */
class AllOrNothing implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, Table<SagaRecord>>;

  constructor(seen: Map<number, Table<SagaRecord>>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const log = durableOf(world, node)?.log;
    const before = this.seen.get(node);
    if (log === undefined || log.version === before?.version) return null;
    this.seen.set(node, log.fork());
    for (const [saga, { phase, steps }] of log.entriesNotIn(before)) {
      if (phase !== 'complete' && phase !== 'compensated') continue;
      this.isVacuous = false;
      const wrong = steps.findIndex(
        (_, i) => isDone(world, `${saga}/${i}`) !== (phase === 'complete'),
      );
      if (wrong < 0) continue;
      const fact = phase === 'complete' ? 'is not done' : 'is still done';
      return findingAt(world, node, ` logs saga ${saga} as ${phase}, but step ${wrong} ${fact}`);
    }
    return null;
  }

  fork(): AllOrNothing {
    const copy = new AllOrNothing(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

/** Reads the memory of a shard that runs, so a disk that lies does no harm before a crash. */
function isDone({ nodes }: WorldView, step: string): boolean {
  return nodes.some((node) => {
    const shard: Partial<SagaState> | null = node.state ?? diskOf(node);
    return shard?.ledger?.get(step)?.state === 'done';
  });
}
