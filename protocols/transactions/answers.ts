/** Requests of clients that a node has answered for good, and how attempts follow each other. */
import type { NodeId, RequestId, Response } from '../../sim/engine/index.ts';
import type { Table } from '../common/index.ts';

/** A client's last request that was answered for good, with the answer. */
type Answered = { readonly sequence: number; readonly response: Response };

/** By client. */
export type Answers = Table<Answered>;

/** The client has asked for something else since, so the answer to this is gone. */
const superseded: Response = Object.freeze({ type: 'error', code: 'DUPLICATE_REQUEST' });

/** The answer to a request that must not be done again; null: it is new. */
export function knownAnswer(answers: Answers, { client, sequence }: RequestId): Response | null {
  const known = answers.get(client);
  if (known === undefined || known.sequence < sequence) return null;
  return known.sequence === sequence ? known.response : superseded;
}

/** Keeps the answer unless the client has had a later one. */
export function remember(
  answers: Answers,
  { client, sequence }: RequestId,
  response: Response,
): void {
  const known = answers.get(client);
  if (known === undefined || known.sequence <= sequence) {
    answers.set(client, { sequence, response });
  }
}

/** The request may have been done, so a late copy of it is refused. */
export function supersede(answers: Answers, request: RequestId): void {
  if (knownAnswer(answers, request) === null) remember(answers, request, superseded);
}

/** What of its effects a coordinator needs to begin anew. */
interface Beginning {
  readonly self: NodeId;
  persist(): unknown;
  setTimer(timer: 'backoff', atLeastMs: number, atMostMs: number, key: string): void;
}

/** `n1.2.7`, the seventh in this node's second life: no other transaction ever has that name. */
export function nextName(
  state: { readonly life: number; begun: number },
  effects: Beginning,
): string {
  // No name of this life may be heard of before the life itself is on the disk.
  if (state.begun === 0) effects.persist();
  return `${effects.self}.${state.life}.${++state.begun}`;
}

/** So often the pause before the next attempt doubles. */
const DOUBLINGS = 5;

/** The pause after an attempt that failed: `backoffMs`, doubled with each, spread by half. */
export function backOff(
  { id, attempt }: { readonly id: string; readonly attempt: number },
  backoffMs: number,
  effects: Beginning,
): void {
  const meanMs = backoffMs * (1 << Math.min(DOUBLINGS, attempt - 1));
  effects.setTimer('backoff', meanMs / 2, (3 * meanMs) / 2, id);
}
