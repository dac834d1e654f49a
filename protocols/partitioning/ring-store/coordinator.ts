/** The node that a client contacts coordinates its get or put, with N, R and W: D §4.5. */
import {
  merged,
  type NodeId,
  type Plain,
  type Request,
  type Response,
} from '../../../sim/engine/index.ts';
import { changeRing } from './handover.ts';
import type { Fetched, StoreEffects, Stored, Version } from './messages.ts';
import type { StoreRules } from './rules.ts';
import { nextStamp, ownersHere, type Operation, type StoreState } from './state.ts';

export function onRequest(state: StoreState, request: Request, effects: StoreEffects): void {
  const { type, key, value = null } = request.command;
  if (type === 'join-ring' || type === 'leave-ring') {
    changeRing(state, type === 'join-ring', effects);
    effects.respond(request, { type: 'ok', value: null });
    return;
  }
  if ((type !== 'get' && type !== 'put') || typeof key !== 'string') {
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  if (find(state, request) !== undefined) return;
  if (type === 'get') open(state, request, key, null, effects);
  else write(state, request, key, value, effects);
}

/** A retried write keeps its timestamp. With a new one, it would be a second write. */
function write(
  state: StoreState,
  request: Request,
  key: string,
  value: Plain,
  effects: StoreEffects,
): void {
  const { client, sequence } = request;
  const known = state.writes.get(client);
  if (known !== undefined && known.sequence > sequence) {
    effects.respond(request, { type: 'error', code: 'DUPLICATE_REQUEST' });
  } else if (known?.sequence !== sequence) {
    const at = nextStamp(state, state.items.get(key)?.at ?? 0, effects);
    const version: Version = { value, at, node: effects.self };
    state.writes.set(client, { sequence, key, version, confirmed: false });
    effects.persist();
    open(state, request, key, version, effects);
  } else if (known.confirmed) effects.respond(request, { type: 'ok', value: null });
  else open(state, request, key, known.version, effects);
}

/** Starts an operation. `version` is the value to write, or null for a read. */
function open(
  state: StoreState,
  { client, sequence }: Request,
  key: string,
  version: Version | null,
  effects: StoreEffects,
): void {
  const isRead = version === null;
  const operation = { client, sequence, key, isRead, version, answered: [], ticks: 0 };
  state.operations.push(operation);
  if (state.operations.length === 1) restartResend(state, effects);
  ask(state, operation, effects);
}

function ask(
  state: StoreState,
  { client, sequence, key, version, isRead, answered }: Operation,
  effects: StoreEffects,
): void {
  for (const node of ownersHere(state, key)) {
    if (answered.includes(node)) continue;
    if (isRead) effects.send(node, { type: 'Fetch', client, sequence, key });
    else if (version !== null) {
      effects.send(node, { type: 'Store', client, sequence, key, version });
    }
  }
}

export function onStored(
  rules: StoreRules,
  state: StoreState,
  from: NodeId,
  stored: Stored,
  effects: StoreEffects,
): void {
  const operation = find(state, stored);
  if (operation === undefined || operation.isRead || operation.answered.includes(from)) return;
  operation.answered.push(from);
  if (hasQuorum(rules, state, operation)) succeed(state, operation, effects);
}

/** Keeps the newest of the answers. */
export function onFetched(
  rules: StoreRules,
  state: StoreState,
  from: NodeId,
  fetched: Fetched,
  effects: StoreEffects,
): void {
  const operation = find(state, fetched);
  if (operation?.isRead !== true || operation.answered.includes(from)) return;
  operation.answered.push(from);
  const { version } = fetched;
  const best = operation.version;
  if (version !== null && (best === null || rules.readerTakes(best, version)))
    operation.version = version;
  if (hasQuorum(rules, state, operation)) succeed(state, operation, effects);
}

/** Even in an empty ring, an operation needs one answer. */
function hasQuorum(
  rules: StoreRules,
  state: StoreState,
  { key, isRead, answered }: Operation,
): boolean {
  const { readQuorum, writeQuorum } = state.options;
  const quorum = rules.quorum(isRead ? readQuorum : writeQuorum, ownersHere(state, key).length);
  return answered.length >= Math.max(1, quorum);
}

function succeed(state: StoreState, operation: Operation, effects: StoreEffects): void {
  const { client, sequence, isRead, version } = operation;
  const write = state.writes.get(client);
  if (!isRead && write?.sequence === sequence) {
    state.writes.set(client, merged(write, { confirmed: true }));
  }
  const value = isRead ? (version?.value ?? null) : null;
  finish(state, operation, { type: 'ok', value }, effects);
}

export function onResendTimer(rules: StoreRules, state: StoreState, effects: StoreEffects): void {
  for (const operation of state.operations.slice()) {
    operation.ticks++;
    // When an owner leaves, the answers that an operation already has may become a quorum.
    if (hasQuorum(rules, state, operation)) succeed(state, operation, effects);
    else if (operation.ticks <= state.options.resends) ask(state, operation, effects);
    else {
      effects.note?.('no-quorum', `gives up on ${operation.key}: too few owners have answered`);
      finish(state, operation, { type: 'error', code: 'QUORUM_UNREACHABLE' }, effects);
    }
  }
  if (state.operations.length > 0) restartResend(state, effects);
}

function restartResend({ options }: StoreState, effects: StoreEffects): void {
  effects.setTimer('resend', options.resendMs, options.resendMs);
}

function finish(
  state: StoreState,
  operation: Operation,
  response: Response,
  effects: StoreEffects,
): void {
  state.operations = state.operations.filter((other) => other !== operation);
  if (state.operations.length === 0) effects.cancelTimer('resend');
  const { client, sequence } = operation;
  effects.respond({ client, sequence }, response);
}

function find(
  { operations }: StoreState,
  { client, sequence }: Pick<Stored, 'client' | 'sequence'>,
): Operation | undefined {
  return operations.find((one) => one.client === client && one.sequence === sequence);
}
