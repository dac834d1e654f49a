/** Mutants of client interaction: extended Raft paper §8; dissertation §6.3, §6.4. */
import { overrideEffects } from '../../common/index.ts';
import { n1LeadsThree, n2Follows, n3CatchesUp } from './script-openings.ts';
import type { RequestId } from '../../../sim/engine/index.ts';
import type { RaftState } from '../state.ts';
import type { RaftMutant } from './mutant.ts';
import { stayingClient } from './staying-client.ts';

const LIN = 'history/linearizable';

export const clientMutants: readonly RaftMutant[] = [
  {
    id: 'client-never-leaves',
    description:
      'A client stays at its server after an error that it does not retry, and forgets which ' +
      'servers have failed it. So it may never find the leader.',
    violates: ['liveness/clients-are-served'],
    needs: ['clients', 'crash', 'no-retry-of-timeouts'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.13.0, in its own client'],
    handlers: () => ({ client: stayingClient }),
  },
  {
    id: 'callback-by-index',
    description:
      'A server answers the client that waits on a log index, even if a different entry was ' +
      'applied there.',
    violates: [LIN],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['databendlabs/openraft@43dd8b6', 'MIT 6.5840 lab 4'],
    handlers: (original) => ({
      onRequest(state: StateWithWaiters, request, effects) {
        const { lastIndex } = state.log;
        original.onRequest(state, request, effects);
        if (state.log.lastIndex === lastIndex) return;
        const { client, sequence } = request;
        state.waited = [...(state.waited ?? []), { index: lastIndex + 1, client, sequence }];
      },
      onMessage: {
        ...original.onMessage,
        AppendEntries(state: StateWithWaiters, from, message, effects) {
          original.onMessage.AppendEntries(state, from, message, effects);
          const { waited = [], lastApplied } = state;
          for (const request of waited) {
            if (request.index > lastApplied) continue;
            effects.respond(request, { type: 'ok', value: null });
          }
          state.waited = waited.filter(({ index }) => index > lastApplied);
        },
      },
    }),
    script: {
      nodes: 3,
      clients: 2,
      seed: 112,
      latencyMs: 1,
      steps: [
        ...n1LeadsThree,
        'c1 invoke',
        'deliver n1<-c1 put',
        ...n2Follows,
        ...n3CatchesUp,
        // n2's no-op overwrites c1's request.
        'deliver n1<-n2 AppendEntries prev=1/1 +1',
        'deliver n2<-n1 AppendEntriesReply match=2',
        'fire n2 heartbeat',
        'deliver n1<-n2 AppendEntries prev=2/2',
        'deliver c1<-n1 ok',
        'c2 invoke',
        'deliver n2<-c2 get',
        'deliver n3<-n2 AppendEntries prev=2/2 +1',
        'deliver n2<-n3 AppendEntriesReply match=3',
        'deliver c2<-n2 ok',
      ],
    },
  },
  {
    id: 'fail-reply-then-commit',
    description: 'A leader that steps down reports its uncommitted requests as definitely failed.',
    violates: [LIN],
    needs: ['clients', 'partition'],
    minNodes: 3,
    sources: ['RedisLabs/redisraft#23', 'redpanda PR#5025'],
    handlers: ({ onTimer }) => ({
      onTimer: {
        ...onTimer,
        quorum(state, effects, key) {
          const certain = overrideEffects(effects, {
            respond: (request) => effects.respond(request, { type: 'error', code: 'INVALID_TERM' }),
          });
          onTimer.quorum(state, certain, key);
        },
      },
    }),
    options: { checkQuorum: true },
    script: {
      nodes: 3,
      clients: 2,
      seed: 72,
      latencyMs: 1,
      options: { check_quorum: true },
      steps: [
        ...n1LeadsThree,
        'c1 invoke',
        'deliver n1<-c1 put',
        'fire n1 quorum',
        'fire n1 quorum',
        'deliver c1<-n1 INVALID_TERM',
        'deliver n2<-n1 AppendEntries prev=1/1 +1',
        ...n2Follows,
        ...n3CatchesUp,
        'c2 invoke',
        'deliver n2<-c2 get',
        'deliver n3<-n2 AppendEntries prev=3/2 +1',
        'deliver n2<-n3 AppendEntriesReply match=4',
        'deliver c2<-n2 ok',
      ],
    },
  },
  {
    id: 'proxy-crosswire',
    description: 'A follower matches every ReadIndex reply to its oldest pending read.',
    violates: [LIN],
    needs: ['clients', 'loss'],
    minNodes: 3,
    sources: ['RedisLabs/redisraft#26', 'zhebrak/raftos#27'],
    handlers: ({ onMessage }) => ({
      onMessage: {
        ...onMessage,
        ReadIndexReply(state, from, message, effects) {
          const { client, sequence } = state.asked.find((read) => read.readIndex === 0) ?? message;
          onMessage.ReadIndexReply(state, from, { ...message, client, sequence }, effects);
        },
      },
    }),
    options: { reads: 'follower' },
    script: {
      nodes: 3,
      clients: 3,
      seed: 504,
      latencyMs: 1,
      options: { reads: 'follower' },
      steps: [
        ...n1LeadsThree,
        'fire n1 heartbeat',
        'deliver n2<-n1 AppendEntries prev=1/1',
        // The reply for c1's read arrives after n2 has timed it out.
        'c1 invoke',
        'deliver n2<-c1 get',
        'deliver n1<-n2 ReadIndex',
        'deliver n2<-n1 AppendEntries round=1',
        'deliver n1<-n2 AppendEntriesReply round=1',
        'fire n2 read/c1-1',
        'c2 invoke',
        'deliver n1<-c2 put',
        'deliver n3<-n1 AppendEntries prev=0/0',
        'deliver n3<-n1 AppendEntries prev=1/1 +1',
        'deliver n1<-n3 AppendEntriesReply match=2',
        'deliver c2<-n1 ok',
        'c3 invoke',
        'deliver n2<-c3 get',
        'deliver n2<-n1 ReadIndexReply',
        'deliver c3<-n2 ok',
      ],
    },
  },
  {
    id: 'replayed-log-not-applied',
    description: 'A restarted server never applies the entries that are already in its log.',
    violates: [LIN, 'raft/state-machine-safety'],
    remark:
      'Uncommitted entries also count as applied, which is detected as soon as another leader ' +
      'overwrites them. Clients notice only when they read.',
    needs: ['clients', 'crash'],
    minNodes: 1,
    sources: ['RedisLabs/redisraft#14 (@634d9a5)'],
    handlers: (original) => ({
      start(durable, options, effects) {
        const state = original.start(durable, options, effects);
        state.lastApplied = state.log.lastIndex;
        return state;
      },
    }),
    script: {
      nodes: 1,
      clients: 1,
      seed: 2,
      latencyMs: 1,
      steps: [
        'fire n1 election',
        'c1 invoke',
        'deliver n1<-c1 put',
        'deliver c1<-n1 ok',
        'crash n1',
        'restart n1',
        'fire n1 election',
        'c1 invoke',
        'deliver n1<-c1 get',
        'deliver c1<-n1 ok',
      ],
    },
  },
  {
    id: 'learner-keeps-leader',
    description:
      'A server that does not campaign never forgets its leader. Clients may then circle ' +
      'between it and that former leader forever.',
    violates: ['raft/redirect-expires'],
    needs: ['membership'],
    minNodes: 2,
    sources: ['Schism 0.12.0, in its own Raft'],
    handlers: ({ onTimer }, rules) => ({
      onTimer: {
        ...onTimer,
        election(state, effects, key) {
          if (rules.mayCampaign(state, effects.self)) onTimer.election(state, effects, key);
        },
      },
    }),
    options: { members: ['n1', 'n2'] },
    requests: [{ type: 'change-membership', learn: 'n3' }],
    script: {
      nodes: 3,
      steps: [
        ...n1LeadsThree,
        'request n1 change-membership learn=n3',
        'deliver n3<-n1 AppendEntries',
        'fire n3 election',
      ],
    },
  },
];

/** A leader's state, extended with the client that waits on each index. */
interface StateWithWaiters extends RaftState {
  waited?: readonly (RequestId & { readonly index: number })[];
}
