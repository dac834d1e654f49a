/** The coordinator: gathers the votes and decides. GL §3, MLO §3.2; three phases: Skeen 1981. */
import type { NodeId, WriteToken } from '../../../sim/engine/index.ts';
import { backOff, remember } from '../answers.ts';
import { answerTo, homeOf, writes } from '../operations.ts';
import type {
  Acknowledge,
  Answer,
  CommitEffects,
  PreCommitted,
  Prepared,
  Reason,
  Refused,
} from './messages.ts';
import { vote } from './participant.ts';
import type { CommitRules } from './rules.ts';
import { epochAt, openWorkspace, transactionOf, workspaceOf } from './state.ts';
import type { CommitState, Decision, Transaction } from './state.ts';

export function onRefused(
  rules: CommitRules,
  state: CommitState,
  from: NodeId,
  { id, reason }: Refused,
  effects: CommitEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction === undefined || !rules.mayAbort(transaction.phase)) return;
  // MLO §4: a read-only shard forgets a transaction when it votes, so it refuses a resent Prepare.
  // That does not take back its vote.
  if (hasVotedReadOnly(transaction, from)) return;
  abort(state, transaction, reason, effects);
}

function hasVotedReadOnly({ phase, answered, participants }: Transaction, shard: NodeId): boolean {
  return phase === 'preparing' && answered.includes(shard) && !participants.includes(shard);
}

/** Starts phase 1: finds the shards that have writes, and asks all shards for their votes. */
export function prepare(
  rules: CommitRules,
  state: CommitState,
  transaction: Transaction,
  effects: CommitEffects,
): void {
  const { steps, shards } = transaction;
  const writers = new Set(steps.filter(writes).map(([, key]) => homeOf(state, key)));
  transaction.phase = 'preparing';
  if (rules.preCommits && writers.size > 0) {
    // The coordinator is also a participant, so that it knows the transaction after a restart.
    writers.add(effects.self);
    if (!shards.includes(effects.self)) shards.push(effects.self);
  }
  transaction.participants = shards.filter((shard) => writers.has(shard));
  transaction.answered = [];
  if (writers.has(effects.self) && rules.preCommits)
    castOwnVote(rules, state, transaction, effects);
  askVotes(transaction, effects);
}

/** In three-phase commit, the coordinator persists its own vote before it asks for others. */
function castOwnVote(
  rules: CommitRules,
  state: CommitState,
  transaction: Transaction,
  effects: CommitEffects,
): void {
  const { id, age, participants } = transaction;
  const known = workspaceOf(state, id);
  const epoch = epochAt(transaction, effects.self);
  // Without a vote, the node refuses its own Prepare.
  if (rules.checksOwnWork && epoch !== null && epoch !== known?.epoch) return;
  const workspace = known ?? openWorkspace(state, id, effects.self, age);
  workspace.answer = answerOf(transaction);
  vote(rules, state, workspace, participants, effects);
}

/** Sends Prepare to the shards that have not voted. */
export function askVotes(transaction: Transaction, effects: CommitEffects): void {
  const { id, participants, shards, answered } = transaction;
  for (const shard of shards) {
    if (answered.includes(shard)) continue;
    effects.send(shard, { type: 'Prepare', id, epoch: epochAt(transaction, shard), participants });
  }
}

export function onPrepared(
  rules: CommitRules,
  state: CommitState,
  from: NodeId,
  { id }: Prepared,
  effects: CommitEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'preparing' || transaction.answered.includes(from)) return;
  transaction.answered.push(from);
  transaction.silence = 0;
  if (!transaction.shards.every((shard) => transaction.answered.includes(shard))) return;
  if (transaction.participants.length === 0) {
    // All shards were read-only, so there is nothing to decide.
    finish(state, transaction, effects);
  } else if (rules.preCommits) {
    transaction.phase = 'pre-committing';
    transaction.answered = [];
    askPreCommits(transaction, effects);
  } else rules.decide(rules, state, transaction, effects);
}

/** Skeen 1981: every participant learns that all voted yes before any of them commits. */
export function askPreCommits(transaction: Transaction, effects: CommitEffects): void {
  const { id, participants, answered } = transaction;
  for (const node of participants) {
    if (!answered.includes(node)) effects.send(node, { type: 'PreCommit', id });
  }
}

export function onPreCommitted(
  rules: CommitRules,
  state: CommitState,
  from: NodeId,
  { id }: PreCommitted,
  effects: CommitEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'pre-committing' || transaction.answered.includes(from)) return;
  transaction.answered.push(from);
  const { participants, answered } = transaction;
  if (participants.every((node) => answered.includes(node))) {
    rules.decide(rules, state, transaction, effects);
  }
}

/** GL §3.1: writing the commit record is the commit point. */
export function decide(
  rules: CommitRules,
  state: CommitState,
  transaction: Transaction,
  effects: CommitEffects,
): void {
  const { id, participants } = transaction;
  transaction.phase = 'deciding';
  const decision: Decision = Object.freeze({ id, participants, acknowledged: [] });
  state.decisions = [...state.decisions, decision];
  const answer = answerOf(transaction);
  if (rules.logsResponse) remember(state.sessions, answer, answer.response);
  transaction.token = effects.persist({ barrier: false });
}

export function onPersisted(
  rules: CommitRules,
  state: CommitState,
  token: WriteToken,
  effects: CommitEffects,
): void {
  const decided = state.transactions.filter(
    (one) => one.phase === 'deciding' && one.token <= token,
  );
  for (const transaction of decided) announce(rules, state, transaction, effects);
}

export function announce(
  rules: CommitRules,
  state: CommitState,
  transaction: Transaction,
  effects: CommitEffects,
): void {
  const { id, participants } = transaction;
  finish(state, transaction, effects);
  for (const node of participants) effects.send(node, { type: 'Commit', id });
  state.decisions = state.decisions.filter((one) => !rules.forgets(one));
}

export function onAcknowledge(
  rules: CommitRules,
  state: CommitState,
  from: NodeId,
  { id }: Acknowledge,
): void {
  const at = state.decisions.findIndex((decision) => decision.id === id);
  const decision = state.decisions[at];
  if (decision === undefined || decision.acknowledged.includes(from)) return;
  const acknowledged = [...decision.acknowledged, from];
  const known: Decision = Object.freeze({ ...decision, acknowledged });
  state.decisions = rules.forgets(known)
    ? state.decisions.toSpliced(at, 1)
    : state.decisions.with(at, known);
}

/** Tells the client, and forgets the transaction. */
function finish(state: CommitState, transaction: Transaction, effects: CommitEffects): void {
  const answer = answerOf(transaction);
  remember(state.sessions, answer, answer.response);
  close(state, transaction);
  effects.respond(transaction.request, answer.response);
}

function answerOf({ request, command, steps, values }: Transaction): Answer {
  const value = answerTo(command, steps, values);
  const { client, sequence } = request;
  return { client, sequence, response: { type: 'ok', value } };
}

/** Presumed abort: nothing is logged or acknowledged. A participant that misses it will ask. */
export function abort(
  state: CommitState,
  transaction: Transaction,
  reason: Reason,
  effects: CommitEffects,
): void {
  const { id, shards, request } = transaction;
  close(state, transaction);
  for (const shard of shards) effects.send(shard, { type: 'Abort', id });
  if (reason === 'misfit' || transaction.attempt >= state.options.attempts) {
    const response = { type: 'error', code: 'PERMANENT_FAILURE' } as const;
    remember(state.sessions, request, response);
    effects.respond(request, response);
    return;
  }
  transaction.phase = 'backing off';
  state.transactions.push(transaction);
  backOff(transaction, state.options.backoffMs, effects);
}

function close(state: CommitState, transaction: Transaction): void {
  state.transactions = state.transactions.filter((other) => other !== transaction);
}
