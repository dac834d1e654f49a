/** After the faults, coordinators reach their quorums. */
import { noStall, type Wait } from '../../../../invariants/index.ts';
import type { Invariant, NodeView, WorldView } from '../../../../sim/engine/index.ts';
import type { StoreOptions, StoreState } from '../state.ts';
import { sizeOf } from './nodes.ts';

export const progress: Invariant = noStall<StoreOptions>(
  {
    id: 'consistent-hashing/progress',
    title: 'without faults and with all nodes up, a coordinator gets its quorums',
    source: 'DeCandia et al. 2007, §4.5',
  },
  {
    attemptMs: ({ resendMs }) => resendMs,
    attempts: 20,
    isServed: ({ nodes }: WorldView) => nodes.every(({ status }) => status === 'up'),
    waits: ({ nodes }) => nodes.flatMap(waitsOf),
    judgesIdleCluster: false,
  },
);

function waitsOf({ id, state }: NodeView): Wait[] {
  const { operations, ring, options } = state as StoreState;
  // An empty ring serves no key.
  if (sizeOf(ring) === 0) return [];
  return operations.map(({ client, sequence, isRead, ticks }) => ({
    node: id,
    subject: isRead ? 'a read quorum' : 'a write quorum',
    step: `${client}/${sequence}`,
    isLastTry: ticks >= options.resends,
  }));
}
