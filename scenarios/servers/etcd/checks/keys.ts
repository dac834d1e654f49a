/** Judges reads, writes and transactions against the history. */
import { ALL, type Reply, type Request } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History } from './history.ts';
import { hasChanged, keysIn, partsOf, perform, stepsOf } from './model.ts';

/** After any other error, such as a timeout, the request may still take effect. */
const REFUSAL = /has been compacted|future revision|lease not found|key not found|duplicate key/;

const valuesOf = (request: Request): string[] =>
  partsOf(request).flatMap(({ value }) => value ?? []);
const revisionsOf = (request: Request): number[] =>
  partsOf(request).flatMap(({ revision }) => revision ?? []);

export function keysAsked(history: History, call: Call): void {
  for (const value of valuesOf(call.request)) history.writers.set(value, call);
  // The refusal of such a branch is certain, even if its reply gets lost.
  for (const branch of [call.request.success, call.request.failure]) {
    if (stepsOf(branch).some(([, { revision = Infinity }]) => revision < call.compacted)) {
      const why = `must fail after the compaction at ${call.compacted}`;
      for (const value of valuesOf({ success: branch })) history.refuse(value, why);
    }
  }
}

export function keysFailed(history: History, call: Call, error: string): void {
  if (!REFUSAL.test(error)) return;
  const { request, floor } = call;
  const [why, read] = [`failed with "${error}"`, revisionsOf(request)];
  for (const value of valuesOf(request)) history.refuse(value, why);
  if (error.includes('compacted') && read.every((one) => one >= history.compaction.requested))
    history.breach(
      'compaction',
      `${callText(call)} ${why}, but no request asked for that compaction`,
    );
  if (error.includes('future') && !request.serializable && read.every((one) => one <= floor.value))
    history.breachFloor(call, `${callText(call)} ${why}`);
}

export function keysAnswered(history: History, call: Call, reply: Reply): void {
  const { method, request, floor, compacted, member } = call;
  const revision = reply.header?.revision ?? 0;
  const by = () => `${member}'s reply to ${method}`;
  const isChange = hasChanged(method, reply);
  history.seeKeys(keysIn(reply), by);
  if (isChange) history.seeWrite(call, revision, by);
  if (!request.serializable && revision < floor.value)
    history.breachFloor(call, `${callText(call)} is answered at revision ${revision}`);
  if (!request.serializable && (request.revision ?? Infinity) < compacted)
    return history.breach(
      'compaction',
      `${callText(call)} succeeds after the compaction at ${compacted}`,
    );
  history.seeRevision(revision, by);
  // This also bridges revisions that were compacted before any watch had told of them.
  if (method === 'Range' && text(request) === text(ALL))
    history.seeState(revision, reply.kvs ?? [], by);
  const base = revision - Number(isChange);
  history.when([base, ...revisionsOf(request)], () => {
    const [got, right] = [text(reply), text(perform(call, base, history.stateAt).reply)];
    if (got !== right)
      history.breach(
        'correct-replies',
        `${callText(call)} gets ${got}, but after revision ${base} it should get ${right}`,
      );
  });
}
