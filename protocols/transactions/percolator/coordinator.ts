/** The client library of the paper: snapshot, prewrite, commit of the primary. PD §2.2. */
import type { NodeId, Request } from '../../../sim/engine/index.ts';
import { knownAnswer, backOff, nextName, remember } from '../answers.ts';
import { answerTo, homeOf, keysOf, perform, stepsOf, writes } from '../operations.ts';
import type {
  CommitReply,
  Fate,
  GetReply,
  GivenTimestamp,
  PercolatorEffects,
  PrewriteReply,
} from './messages.ts';
import { applyFate, check } from './rows.ts';
import type { PercolatorRules } from './rules.ts';
import { recordIntent, ensureTickTimer, transactionOf } from './state.ts';
import type { PercolatorState, Transaction } from './state.ts';

type TransactionRequest = Pick<Transaction, 'request' | 'command' | 'steps'>;

export function onRequest(
  rules: PercolatorRules,
  state: PercolatorState,
  request: Request,
  effects: PercolatorEffects,
): void {
  const { client, sequence, command } = request;
  const steps = stepsOf(command);
  if (steps === null) {
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  const isUnderWay = state.transactions.some(
    (one) => one.request.client === client && one.request.sequence === sequence,
  );
  if (isUnderWay || state.asked.some((one) => one.client === client)) return;
  const { deduplicate } = state.options;
  const known = deduplicate ? knownAnswer(state.sessions, request) : null;
  const intent = deduplicate && rules.consultsIntent ? state.intents.get(client) : undefined;
  if (known !== null) effects.respond(request, known);
  else if (intent?.sequence === sequence) askFate(state, client, effects);
  else attempt(state, { request: { client, sequence }, command: command.type, steps }, 1, effects);
}

/** After a crash, asks whether the earlier attempt's primary committed. The client will retry. */
function askFate(state: PercolatorState, client: string, effects: PercolatorEffects): void {
  const intent = state.intents.get(client);
  if (intent === undefined) return;
  const { start, primary } = intent;
  state.asked.push({ client, start });
  effects.send(primary.node, { type: 'Check', key: primary.key, start, isOwn: true });
  ensureTickTimer(state, effects);
}

function attempt(
  state: PercolatorState,
  { request, command, steps }: TransactionRequest,
  number: number,
  effects: PercolatorEffects,
): void {
  const id = nextName(state, effects);
  state.transactions.push({
    id,
    request,
    command,
    steps,
    attempt: number,
    phase: 'starting',
    start: 0,
    commit: 0,
    snapshot: [],
    writes: [],
    primary: null,
    answer: null,
    answered: [],
  });
  effects.send(state.options.oracle, { type: 'GetTimestamp', id, phase: 'start' });
  ensureTickTimer(state, effects);
}

export function onGivenTimestamp(
  state: PercolatorState,
  { id, phase, timestamp }: GivenTimestamp,
  effects: PercolatorEffects,
): void {
  const transaction = transactionOf(state, id);
  if (phase === 'start' && transaction?.phase === 'starting') {
    transaction.start = timestamp;
    transaction.phase = 'reading';
    resendPhase(state, transaction, effects);
  } else if (phase === 'commit' && transaction?.phase === 'timing') {
    transaction.commit = timestamp;
    transaction.phase = 'committing';
    resendPhase(state, transaction, effects);
  }
}

/** Sends or resends the messages of the current phase. */
function resendPhase(
  state: PercolatorState,
  transaction: Transaction,
  effects: PercolatorEffects,
): void {
  const { id, phase, start, commit, snapshot, answered, primary } = transaction;
  if (phase === 'starting' || phase === 'timing') {
    const asks = phase === 'starting' ? 'start' : 'commit';
    effects.send(state.options.oracle, { type: 'GetTimestamp', id, phase: asks });
  } else if (phase === 'reading') {
    for (const key of keysOf(transaction.steps)) {
      if (snapshot.some(([known]) => known === key)) continue;
      effects.send(homeOf(state, key), { type: 'Get', id, key, at: start });
    }
  } else if (phase === 'prewriting' && primary !== null) {
    for (const [key, value, keeps] of transaction.writes) {
      // Lock the primary first, because transactions that find the other locks check it.
      if (answered.includes(key) || (key !== primary.key && answered.length === 0)) continue;
      effects.send(homeOf(state, key), { type: 'Prewrite', id, key, value, keeps, start, primary });
    }
  } else if (phase === 'committing' && primary !== null) {
    effects.send(primary.node, { type: 'CommitKey', id, key: primary.key, start, commit });
  }
}

export function onGetReply(
  rules: PercolatorRules,
  state: PercolatorState,
  { id, key, value }: GetReply,
  effects: PercolatorEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'reading') return;
  if (transaction.snapshot.some(([known]) => known === key)) return;
  transaction.snapshot.push([key, value]);
  if (transaction.snapshot.length === keysOf(transaction.steps).length) {
    execute(rules, state, transaction, effects);
  }
}

/** After all reads, performs the steps on the snapshot and locks the written keys. */
function execute(
  rules: PercolatorRules,
  state: PercolatorState,
  transaction: Transaction,
  effects: PercolatorEffects,
): void {
  const { steps, snapshot, command, start, request } = transaction;
  const performed = perform(steps, snapshot);
  if (performed === null) {
    refuse(state, transaction, effects);
    return;
  }
  const { found, held } = performed;
  transaction.answer = answerTo(command, steps, found);
  const locksReads = rules.locksReads && state.options.isolation === 'serializable';
  for (const key of keysOf(steps)) {
    const isWritten = steps.some((step) => step[1] === key && writes(step));
    if (!isWritten && !locksReads) continue;
    transaction.writes.push([key, held.get(key) ?? null, !isWritten]);
  }
  const [first] = transaction.writes;
  if (first === undefined || !steps.some(writes)) {
    finish(state, transaction, effects);
    return;
  }
  const [key] = first;
  const primary = { node: homeOf(state, key), key };
  transaction.primary = primary;
  const { client, sequence } = request;
  recordIntent(state, client, { sequence, start, primary, answer: transaction.answer });
  effects.persist();
  transaction.phase = 'prewriting';
  resendPhase(state, transaction, effects);
}

export function onPrewriteReply(
  state: PercolatorState,
  { id, key, locked }: PrewriteReply,
  effects: PercolatorEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'prewriting' || transaction.answered.includes(key)) return;
  if (!locked) {
    effects.note?.('abort', `aborts transaction @${transaction.start}: it cannot lock ${key}`);
    abort(state, transaction, effects);
    return;
  }
  transaction.answered.push(key);
  if (transaction.answered.length === transaction.writes.length) transaction.phase = 'timing';
  else if (transaction.answered.length > 1) return;
  resendPhase(state, transaction, effects);
}

/** Committing the primary is the commit point. The other keys are told now, or ask later. */
export function onCommitReply(
  state: PercolatorState,
  { id, key, committed }: CommitReply,
  effects: PercolatorEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'committing' || transaction.primary?.key !== key) return;
  if (!committed) {
    effects.note?.('abort', `aborts transaction @${transaction.start}: the lock on ${key} is gone`);
    abort(state, transaction, effects);
    return;
  }
  const { start, commit } = transaction;
  finish(state, transaction, effects);
  for (const [other] of transaction.writes) {
    if (other === key) continue;
    effects.send(homeOf(state, other), { type: 'CommitKey', id, key: other, start, commit });
  }
}

/** Persists the response, so that a retried request is not executed again. */
function finish(
  state: PercolatorState,
  transaction: Transaction,
  effects: PercolatorEffects,
): void {
  const { request, answer: value, primary } = transaction;
  close(state, transaction);
  remember(state.sessions, request, { type: 'ok', value });
  if (primary !== null) effects.persist();
  effects.respond(request, { type: 'ok', value });
}

/** Rolls back the attempt's locks, then retries. */
function abort(state: PercolatorState, transaction: Transaction, effects: PercolatorEffects): void {
  const { id, start, attempt: number, request } = transaction;
  for (const [key] of transaction.writes) {
    effects.send(homeOf(state, key), { type: 'Rollback', key, start });
  }
  effects.log({ event: 'conflict_resolved', context: { transaction: id, start } });
  if (number >= state.options.attempts) {
    close(state, transaction);
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  transaction.phase = 'backing off';
  backOff(transaction, state.options.backoffMs, effects);
}

function refuse(
  state: PercolatorState,
  transaction: Transaction,
  effects: PercolatorEffects,
): void {
  close(state, transaction);
  effects.respond(transaction.request, { type: 'error', code: 'PERMANENT_FAILURE' });
}

export function onBackoffTimer(
  state: PercolatorState,
  id: string,
  effects: PercolatorEffects,
): void {
  const transaction = transactionOf(state, id);
  if (transaction?.phase !== 'backing off') return;
  close(state, transaction);
  attempt(state, transaction, transaction.attempt + 1, effects);
}

function close(state: PercolatorState, transaction: Transaction): void {
  state.transactions = state.transactions.filter((other) => other !== transaction);
}

/** Handles the outcome of a blocking transaction, or of this node's own from before a crash. */
export function onFate(
  rules: PercolatorRules,
  state: PercolatorState,
  _from: NodeId,
  fate: Fate,
  effects: PercolatorEffects,
): void {
  applyFate(rules, state, fate, effects);
  const own = state.asked.find(({ start }) => start === fate.start);
  if (own === undefined) return;
  state.asked = state.asked.filter((one) => one !== own);
  const intent = state.intents.get(own.client);
  if (intent?.start !== fate.start) return;
  if (fate.commit > 0) {
    const { sequence, answer: value } = intent;
    remember(state.sessions, { client: own.client, sequence }, { type: 'ok', value });
  }
  // No request has sequence 0, so the client's next retry starts a new attempt.
  else state.intents.set(own.client, { ...intent, sequence: 0 });
  effects.persist();
}

export function onTickTimer(
  rules: PercolatorRules,
  state: PercolatorState,
  effects: PercolatorEffects,
): void {
  state.ticks = false;
  for (const transaction of state.transactions.slice()) resendPhase(state, transaction, effects);
  if (rules.asksOwnPrimary) {
    state.asked = state.asked.filter(
      ({ client, start }) => state.intents.get(client)?.start === start,
    );
  }
  for (const { client, start } of state.asked) {
    const primary = state.intents.get(client)?.primary;
    if (primary === undefined) continue;
    effects.send(primary.node, { type: 'Check', key: primary.key, start, isOwn: true });
  }
  for (const key of new Set(state.waiting.map((one) => one.key))) check(state, key, effects);
  ensureTickTimer(state, effects);
}
