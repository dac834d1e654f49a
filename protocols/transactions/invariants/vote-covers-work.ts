/** A shard that has lost a transaction's locks must vote no, even if it has new ones. */
import { earlyWarning } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { CommitState } from '../commit/state.ts';
import { stateOf } from './nodes.ts';

export const voteCoversWork: Invariant = earlyWarning(
  {
    id: 'transactions/vote-covers-work',
    title: 'a shard votes yes only if it has kept its locks since the steps that it answered',
    source: 'Bernstein, Hadzilacos and Goodman 1987, §3.2, the two-phase rule',
  },
  ({ workspaces }: CommitState, world, self) => {
    for (const { id, phase, step, coordinator, epoch } of workspaces) {
      // A vote that was read from the disk has no step and no epoch. If this node is its
      // coordinator, that has forgotten the transaction too.
      if (phase === 'active' || (step === null && coordinator !== self)) continue;
      const open = stateOf(world, world.nodeIds.indexOf(coordinator))?.transactions;
      const transaction = open?.find((one) => one.id === id);
      const answered = transaction?.epochs[transaction.shards.indexOf(self)] ?? epoch;
      if (answered !== epoch) return `votes for ${id}, but has lost the steps that it answered`;
    }
    return null;
  },
  ({ workspaces }: CommitState) =>
    workspaces.some(({ phase, step }) => phase !== 'active' && step !== null),
);
