/** Percolator: maps messages to handlers. */
import type { Protocol } from '../../../sim/engine/index.ts';
import { clientOf, leaderless, withLoopback } from '../../common/index.ts';
import * as coordinator from './coordinator.ts';
import { describeMessage, type PercolatorMessage, type PercolatorTimer } from './messages.ts';
import { notes } from './note-kinds.ts';
import { onGetTimestamp } from './oracle.ts';
import * as rows from './rows.ts';
import { paperRules, type PercolatorRules } from './rules.ts';
import { start, type PercolatorOptions, type PercolatorState } from './state.ts';
import { summary } from './summary.ts';

export type Percolator = Protocol<
  PercolatorState,
  PercolatorMessage,
  PercolatorTimer,
  PercolatorOptions
>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function percolator(rules: PercolatorRules = paperRules): Percolator {
  return withLoopback<PercolatorState, PercolatorMessage, PercolatorTimer, PercolatorOptions>({
    name: 'percolator',
    paper:
      'Peng and Dabek, Large-scale Incremental Processing Using Distributed Transactions and ' +
      'Notifications, OSDI 2010',
    notes,
    durable: ['rows', 'intents', 'sessions', 'reserved', 'life'],
    start,
    onMessage: {
      GetTimestamp: (state, from, message, effects) =>
        onGetTimestamp(rules, state, from, message, effects),
      GivenTimestamp: (state, _from, message, effects) =>
        coordinator.onGivenTimestamp(state, message, effects),
      Get: (state, from, message, effects) => rows.onGet(rules, state, from, message, effects),
      GetReply: (state, _from, message, effects) =>
        coordinator.onGetReply(rules, state, message, effects),
      Prewrite: (state, from, message, effects) =>
        rows.onPrewrite(rules, state, from, message, effects),
      PrewriteReply: (state, _from, message, effects) =>
        coordinator.onPrewriteReply(state, message, effects),
      CommitKey: (state, from, message, effects) =>
        rows.onCommitKey(rules, state, from, message, effects),
      CommitReply: (state, _from, message, effects) =>
        coordinator.onCommitReply(state, message, effects),
      Rollback: (state, _from, message, effects) => rows.onRollback(rules, state, message, effects),
      Check: (state, from, message, effects) => rows.onCheck(rules, state, from, message, effects),
      Fate: (state, from, message, effects) =>
        coordinator.onFate(rules, state, from, message, effects),
    },
    onTimer: {
      tick: (state, effects) => coordinator.onTickTimer(rules, state, effects),
      backoff: (state, effects, id) => coordinator.onBackoffTimer(state, id, effects),
    },
    onRequest: (state, request, effects) => coordinator.onRequest(rules, state, request, effects),
    client: clientOf({ begins: 'anywhere', mayMove: () => false }),
    observe: leaderless('shard'),
    summary,
    describe: describeMessage,
  });
}
