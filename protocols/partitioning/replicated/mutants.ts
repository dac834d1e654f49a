/** The mutants of replicated ranges: one deliberate, documented bug each. */
import type { RuleMutant } from '../../common/index.ts';
import type { ReplicatedRules } from './rules.ts';

const LINEARIZABLE = 'history/linearizable';
const SESSIONS_MOVE = 'partitioning/sessions-move';

export const replicatedMutants: readonly RuleMutant<ReplicatedRules>[] = [
  {
    id: 'new-leader-serves-moving-range',
    description: 'Only the leader knows that a moving range is frozen, so its successor serves it.',
    violates: ['partitioning/one-owner', SESSIONS_MOVE, LINEARIZABLE],
    needs: ['clients', 'move'],
    minNodes: 3,
    sources: ['MIT 6.5840, lab 5'],
    rules: { replicatesFreeze: false },
  },
  {
    id: 'stale-owner-serves-reads',
    description: 'A leader reads its own copy of a range that another leader or group has changed.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['Raft (extended), §8', 'MIT 6.5840, lab 5'],
    rules: { logsReads: false },
  },
  {
    id: 'range-moves-without-sessions',
    description: 'A range moves without its client sessions, so a retried write is applied again.',
    violates: [SESSIONS_MOVE, LINEARIZABLE],
    needs: ['clients', 'move'],
    minNodes: 3,
    sources: ['MIT 6.5840, lab 5'],
    rules: { movesSessions: false },
  },
  {
    id: 'group-sends-transfer-once',
    description:
      'A group does not repeat a transfer that was lost with a leader, so its range stays frozen.',
    violates: ['partitioning/progress'],
    needs: ['move', 'loss'],
    minNodes: 3,
    sources: ['MIT 6.5840, lab 5'],
    rules: { resendsTransfer: false },
  },
];
