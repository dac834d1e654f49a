/** Two-phase and three-phase commit: maps messages to handlers. */
import type { Protocol } from '../../../sim/engine/index.ts';
import { leaderless, withLoopback } from '../../common/index.ts';
import * as coordinator from './coordinator.ts';
import { onWaitsFor } from './detector.ts';
import * as execution from './execution.ts';
import * as inquiry from './inquiry.ts';
import { describeMessage, type CommitMessage, type CommitTimer } from './messages.ts';
import { notes } from './note-kinds.ts';
import type { CommitOptions } from './options.ts';
import * as participant from './participant.ts';
import { onRequest, transactionClient } from './requests.ts';
import { replaceable } from './replaceable.ts';
import { threePhaseRules, twoPhaseRules, type CommitRules, type PaperRules } from './rules.ts';
import * as steps from './steps.ts';
import { start, type CommitState } from './state.ts';
import { summary } from './summary.ts';

export type CommitProtocol = Protocol<CommitState, CommitMessage, CommitTimer, CommitOptions>;

/** Builds the protocol from a set of rules, by default the papers'. */
export function twoPhaseCommit(
  rules: PaperRules = twoPhaseRules,
  parts = replaceable,
): CommitProtocol {
  const paper =
    'Gray and Lamport, Consensus on Transaction Commit, 2006, §3; presumed abort: Mohan, ' +
    'Lindsay and Obermarck, Transaction Management in the R* Distributed Database, 1986';
  return commitProtocol('two-phase-commit', paper, { ...rules, ...parts });
}

export function threePhaseCommit(
  rules: PaperRules = threePhaseRules,
  parts = replaceable,
): CommitProtocol {
  const paper =
    'Skeen, Nonblocking Commit Protocols, 1981; termination: Bernstein, Hadzilacos and Goodman, ' +
    'Concurrency Control and Recovery in Database Systems, 1987, §7.5';
  return commitProtocol('three-phase-commit', paper, { ...rules, ...parts });
}

function commitProtocol(name: string, paper: string, rules: CommitRules): CommitProtocol {
  return withLoopback<CommitState, CommitMessage, CommitTimer, CommitOptions>({
    name,
    paper,
    notes,
    durable: ['values', 'prepared', 'outcomes', 'decisions', 'sessions', 'life'],
    start,
    onMessage: {
      Execute: (state, from, message, effects) =>
        execution.onExecute(rules, state, from, message, effects),
      Executed: (state, from, message, effects) =>
        steps.onExecuted(rules, state, from, message, effects),
      Waiting: (state, _from, message) => steps.onWaiting(state, message),
      Refused: (state, from, message, effects) =>
        coordinator.onRefused(rules, state, from, message, effects),
      Prepare: (state, from, message, effects) =>
        participant.onPrepare(rules, state, from, message, effects),
      Prepared: (state, from, message, effects) =>
        coordinator.onPrepared(rules, state, from, message, effects),
      PreCommit: participant.onPreCommit,
      PreCommitted: (state, from, message, effects) =>
        coordinator.onPreCommitted(rules, state, from, message, effects),
      Commit: (state, from, message, effects) =>
        participant.onCommit(rules, state, from, message, effects),
      Abort: (state, from, message, effects) =>
        participant.onAbort(rules, state, from, message, effects),
      Acknowledge: (state, from, message) => coordinator.onAcknowledge(rules, state, from, message),
      Inquire: (state, from, message, effects) =>
        inquiry.onInquire(rules, state, from, message, effects),
      Active: (state, _from, message) => inquiry.onActive(state, message),
      Stands: (state, from, message) => inquiry.onStands(rules, state, from, message),
      WaitsFor: onWaitsFor,
      EndDeadlock: (state, _from, message, effects) =>
        execution.onEndDeadlock(rules, state, message, effects),
    },
    onTimer: {
      tick: (state, effects) => inquiry.onTickTimer(rules, state, effects),
      backoff: (state, effects, id) => steps.onBackoffTimer(rules, state, id, effects),
      lock: (state, effects, id) => execution.onLockTimer(rules, state, id, effects),
      detect: execution.onDetectTimer,
    },
    onRequest: (state, request, effects) => onRequest(rules, state, request, effects),
    onPersisted: (state, token, effects) => coordinator.onPersisted(rules, state, token, effects),
    client: transactionClient,
    observe: leaderless('shard'),
    ...(rules.preCommits ? { assumesSynchrony: true } : {}),
    summary,
    describe: describeMessage,
  });
}
