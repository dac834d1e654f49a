/** Judges reads, writes and transactions against the history. */
import { ALL, type Reply, type Request } from '../api.ts';
import { text } from '../codec.ts';
import { differingField } from './difference.ts';
import { callText, type Call, type History } from './history.ts';
import { hasChanged, isSerializable, keysIn, objectionTo, partsOf } from './model.ts';
import { perform, performedParts, stepsOf } from './model.ts';

/** After an error that is none of these, such as a timeout, the request may still take effect. */
const UNAVAILABLE = /has been compacted|future revision/;
const REFUSED = /lease not found|key not found|request is too large/;
const INVALID = /key is not provided|(?:value|lease) is provided|too many operations|duplicate key/;

const READS_UNAVAILABLE = 'a Txn that reads an unavailable revision';

const valuesOf = (request: Request): string[] =>
  partsOf(request).flatMap(({ value }) => value || []);
const revisionsOf = (parts: readonly Request[]): number[] =>
  parts.map(({ revision = 0 }) => revision).filter((revision) => revision > 0);

export function keysAsked(history: History, call: Call): void {
  for (const value of valuesOf(call.request)) history.writers.set(value, call);
  for (const { key, ignore_value } of partsOf(call.request))
    if (ignore_value) history.rewrites.push({ key, call });
  if (call.method === 'Txn') history.unconfirmed.add(call);
  // The refusal of such a branch is certain, even if its reply gets lost.
  for (const branch of [call.request.success, call.request.failure]) {
    const read = revisionsOf(stepsOf(branch).map(([, one]) => one));
    if (read.some((revision) => revision < call.compacted)) {
      const message = `must fail after the compaction at ${call.compacted}`;
      for (const value of valuesOf({ success: branch }))
        history.refuse(value, { key: READS_UNAVAILABLE, message });
    }
  }
}

export function keysFailed(history: History, call: Call, error: string): void {
  const [reason] = UNAVAILABLE.exec(error) ?? REFUSED.exec(error) ?? INVALID.exec(error) ?? [];
  if (reason === undefined) return;
  if (!UNAVAILABLE.test(error)) history.unconfirmed.delete(call);
  const { method, request, floor } = call;
  const key = `${method} fails with ${reason}`;
  const message = `failed with "${error}"`;
  const claim = `${callText(call)} ${message}`;
  const read = revisionsOf(partsOf(request));
  const isNegative = partsOf(request).some(({ revision = 0 }) => revision < 0);
  for (const value of valuesOf(request))
    history.refuse(value, { key: UNAVAILABLE.test(error) ? READS_UNAVAILABLE : key, message });
  if (reason === 'has been compacted' && read.every((one) => one >= history.compaction.requested))
    history.breach(
      'compaction',
      isNegative ? `${method} refuses a negative revision` : key,
      `${claim}, but no request asked for that compaction`,
    );
  if (
    reason === 'future revision' &&
    !isSerializable(method, request) &&
    read.every((one) => one <= floor.value)
  )
    history.breachFloor(call, 'a read is stale', claim);
  if (INVALID.test(error) && objectionTo(method, request) === undefined)
    history.breach('correct-errors', key, `${claim}, although it is valid`);
  if (reason === 'key not found')
    history.untilNow(floor.value, (revisions) => {
      if (!revisions.some((base) => perform(call, base, history.stateAt).lacksKey))
        history.breach('correct-errors', key, `${claim}, although the key existed all the time`);
    });
}

export function keysAnswered(history: History, call: Call, reply: Reply): void {
  const { method, request, floor, compacted, member } = call;
  const revision = reply.header?.revision ?? 0;
  const by = () => `${member}'s reply to ${method}`;
  const isChange = hasChanged(method, reply);
  const base = revision - Number(isChange);
  const read = revisionsOf(performedParts(request, reply));
  const shouldFail = (error: string): void =>
    history.breach(
      'refused-write',
      `${method} succeeds in place of ${error}`,
      `${callText(call)} succeeds after revision ${base}, but should fail with "${error}"`,
    );
  history.unconfirmed.delete(call);
  const objection = objectionTo(method, request);
  if (objection) return shouldFail(objection);
  if (read.some((one) => one > revision)) return shouldFail('future revision');
  history.seeKeys(keysIn(reply), by);
  if (isChange) history.seeWrite(call, revision, by);
  if (!isSerializable(method, request)) {
    if (revision < floor.value)
      history.breachFloor(
        call,
        'a read is stale',
        `${callText(call)} is answered at revision ${revision}`,
      );
    if (read.some((one) => one < compacted))
      return history.breach(
        'compaction',
        'a compacted revision is read',
        `${callText(call)} succeeds after the compaction at ${compacted}`,
      );
    history.seeLinearizable(call, revision);
  }
  history.seeRevision(revision, by);
  // This also bridges revisions that were compacted before any watch had told of them.
  if (method === 'Range' && text(request) === text(ALL))
    history.seeState(revision, reply.kvs ?? [], by);
  history.when([base, ...read], () => {
    const right = perform(call, base, history.stateAt);
    if (right.lacksKey)
      return history.breach(
        'correct-replies',
        'a put keeps a part of a missing key',
        `${callText(call)} succeeds after revision ${base}, which lacks the key`,
      );
    const field = differingField(reply, right.reply, method);
    if (field !== undefined)
      history.breach(
        'correct-replies',
        field,
        `${callText(call)} gets ${text(reply)}, but after revision ${base} it should get ${text(right.reply)}; they differ in ${field}`,
      );
  });
}
