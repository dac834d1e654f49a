/** Mutants of reads without a log entry: dissertation §6.4. Those of leases are in leases.ts. */
import { answerRead } from '../client.ts';
import { majorityOf } from '../quorum/majority.ts';
import type { RaftMutant } from './mutant.ts';

const LIN = 'history/linearizable';

export const readMutants: readonly RaftMutant[] = [
  {
    id: 'read-local-leader',
    description: 'A leader answers reads without confirming that it is still the leader.',
    violates: [LIN],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['xnnyygn/xraft#40 (SandTable Xraft-KV#1)', 'RedisLabs/redisraft#19'],
    rules: { isConfirmed: () => true },
    options: { reads: 'read-index' },
  },
  {
    id: 'read-index-before-own-commit',
    description: 'A leader answers reads before it has committed an entry of its own term.',
    violates: [LIN],
    needs: ['clients'],
    minNodes: 3,
    sources: [
      'etcd-io/raft@3189a66 (etcd#12680)',
      'etcd-io/raft@06b9fc9',
      'RedisLabs/redisraft#18',
    ],
    rules: { mayTakeReadIndex: () => true },
    options: { reads: 'read-index' },
  },
  {
    id: 'read-index-dup-context',
    description: 'Heartbeat rounds share one number, so a delayed reply confirms a newer read.',
    violates: [LIN],
    needs: ['clients', 'reorder', 'partition'],
    minNodes: 3,
    sources: ['etcd-io/raft PR#397'],
    rules: { nextRound: () => 1 },
    options: { reads: 'read-index' },
  },
  {
    id: 'read-quorum-minus-one',
    description: 'A read needs one confirmation fewer than a majority.',
    violates: [LIN],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['openraft@d60f1e8', 'RedisLabs/raft#34'],
    rules: { readQuorum: (servers) => majorityOf(servers) - 1 },
    options: { reads: 'read-index' },
  },
  {
    id: 'read-before-apply',
    description: 'A read is answered before the state machine has applied its read index.',
    violates: [LIN],
    needs: ['clients'],
    minNodes: 3,
    sources: ['RedisLabs/raft@340df36'],
    rules: { isApplied: () => true },
    options: { reads: 'follower' },
  },
  {
    id: 'follower-local-read',
    description: 'A follower answers reads from its own state, without asking the leader.',
    violates: [LIN],
    needs: ['clients'],
    minNodes: 2,
    sources: ['Raft (extended) §8'],
    handlers: (original) => ({
      onRequest(state, request, effects) {
        const { type, key } = request.command;
        const isRead = type === 'get' && typeof key === 'string';
        if (state.role === 'leader' || !isRead) original.onRequest(state, request, effects);
        else answerRead(state, request, key, effects);
      },
    }),
    options: { reads: 'follower' },
  },
  {
    id: 'read-before-restart-replay',
    description: 'A restarted server answers reads before it has applied its log.',
    violates: [LIN],
    needs: ['clients', 'crash'],
    minNodes: 1,
    sources: ['RedisLabs/redisraft#18', 'RedisLabs/redisraft#14'],
    rules: { mayTakeReadIndex: ({ commitIndex }) => commitIndex === 0 },
    options: { reads: 'read-index' },
  },
];
