/** Sagas: maps messages to handlers. */
import type { Protocol } from '../../../sim/engine/index.ts';
import { clientOf, leaderless, storeClauses, withLoopback } from '../../common/index.ts';
import { describeMessage, type SagaMessage, type SagaTimer } from './messages.ts';
import { notes } from './notes.ts';
import * as orchestrator from './orchestrator.ts';
import { paperRules, type SagaRules } from './rules.ts';
import { onDo, onUndo } from './shard.ts';
import { ensureTickTimer, start, type SagaOptions, type SagaState } from './state.ts';

export type Saga = Protocol<SagaState, SagaMessage, SagaTimer, SagaOptions>;

/** Builds the protocol from a set of rules, by default the paper's. */
export function saga(rules: SagaRules = paperRules): Saga {
  return withLoopback<SagaState, SagaMessage, SagaTimer, SagaOptions>({
    name: 'saga',
    paper: 'Garcia-Molina and Salem, Sagas, SIGMOD 1987',
    notes,
    durable: ['values', 'ledger', 'log', 'sessions', 'life'],
    start(durable, options, effects) {
      const state = start(durable, options, effects);
      if (rules.resumes) ensureTickTimer(state, effects);
      return state;
    },
    onMessage: {
      Do: (state, from, message, effects) => onDo(rules, state, from, message, effects),
      Done: (state, _from, message, effects) => orchestrator.onDone(rules, state, message, effects),
      Failed: (state, _from, message, effects) =>
        orchestrator.onFailed(rules, state, message, effects),
      Undo: (state, from, message, effects) => onUndo(rules, state, from, message, effects),
      Undone: (state, _from, message, effects) =>
        orchestrator.onUndone(rules, state, message, effects),
    },
    onTimer: { tick: (state, effects) => orchestrator.onTickTimer(rules, state, effects) },
    onRequest: (state, request, effects) => orchestrator.onRequest(rules, state, request, effects),
    client: clientOf({ begins: 'anywhere', mayMove: () => false }),
    observe: leaderless('shard'),
    describe: describeMessage,
    summary: ({ values, running }) =>
      [...storeClauses(values.entries()), ...running.map((id) => `running saga ${id}`)].join(
        '; ',
      ) || 'empty',
  });
}
