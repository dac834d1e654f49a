/** Mutants of reads without a log entry: dissertation §6.4. Those of leases are in leases.ts. */
import { answerRead } from '../client.ts';
import { majorityOf } from '../quorum/majority.ts';
import type { RaftMutant } from './mutant.ts';
import { countingRefusals } from './refusals.ts';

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
    id: 'read-counts-old-heartbeat',
    description:
      'The refusal of a heartbeat from an earlier term confirms the round with the same number.',
    violates: [LIN],
    needs: ['clients', 'reorder', 'partition'],
    minNodes: 3,
    sources: ['Schism 0.12.0, in its own Raft'],
    handlers: (original, rules) => ({ onMessage: countingRefusals(original, rules) }),
    options: { reads: 'read-index' },
    script: {
      nodes: 3,
      clients: 2,
      seed: 53,
      latencyMs: 1,
      steps: [
        'fire n3 election',
        'deliver n2<-n3 RequestVote',
        'deliver n3<-n2 RequestVoteReply',
        'deliver n2<-n3 AppendEntries',
        'deliver n3<-n2 AppendEntriesReply',
        // This read starts round 1 of term 1. Its heartbeat is late.
        'request n3 get x',
        'crash n3',
        'restart n3',
        'fire n3 election',
        'deliver n2<-n3 RequestVote term=2',
        'deliver n3<-n2 RequestVoteReply term=2',
        'deliver n2<-n3 AppendEntries term=2',
        'deliver n3<-n2 AppendEntriesReply term=2',
        'deliver n2<-n3 AppendEntries term=1 round=1',
        // n1 wins term 3, and commits a write.
        'deliver n1<-n3 AppendEntries term=1 prev=0/0 +1',
        'deliver n1<-n3 AppendEntries term=2',
        'fire n1 election',
        'deliver n2<-n1 RequestVote term=3',
        'deliver n1<-n2 RequestVoteReply term=3',
        'deliver n2<-n1 AppendEntries term=3',
        'deliver n1<-n2 AppendEntriesReply term=3',
        'c2 invoke',
        'deliver n1<-c2 put',
        'deliver n2<-n1 AppendEntries term=3 prev=3/3 +1',
        'deliver n1<-n2 AppendEntriesReply match=4',
        'deliver c2<-n1 ok',
        // This read starts round 1 of term 2.
        'c1 invoke',
        'deliver n3<-c1 get',
        'deliver n3<-n2 AppendEntriesReply refused',
        'deliver c1<-n3 ok',
      ],
    },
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
