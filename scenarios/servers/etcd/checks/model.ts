/** What a single, correct etcd does with a request for keys. */
import { MAX_TXN_OPS, NO_END, TARGETS } from '../api.ts';
import type { Compare, Event, KeyValue, Op, Reply, Request } from '../api.ts';

/** All keys at one revision, in their order. */
export type State = readonly KeyValue[];

export const covers = (
  { key = '', range_end: end }: Request,
  kv: { readonly key: string },
): boolean =>
  end === undefined ? kv.key === key : kv.key >= key && (end === NO_END || kv.key < end);

type Field = keyof KeyValue;

function order(field: Field, a: KeyValue | undefined, b: KeyValue | Compare): number {
  const isText = field === 'key' || field === 'value';
  const left = isText ? (a?.[field] ?? '') : BigInt(a?.[field] ?? 0);
  const right = isText ? (b[field] ?? '') : BigInt(b[field] ?? 0);
  return Number(left > right) - Number(left < right);
}

export const stepsOf = <Message>(ops: readonly Op<Message>[] = []): [string, Message][] =>
  ops.flatMap((op) => Object.entries(op));

function holds(compare: Compare, state: State): boolean {
  const field = TARGETS[compare.target];
  const fits = (kv?: KeyValue): boolean => {
    const sign = order(field, kv, compare);
    return { EQUAL: sign === 0, NOT_EQUAL: sign !== 0, GREATER: sign > 0, LESS: sign < 0 }[
      compare.result
    ];
  };
  const kvs = state.filter((kv) => covers(compare, kv));
  return kvs.length > 0 ? kvs.every(fits) : field !== 'value' && fits();
}

const isWithin = (value = 0, least = 0, most = 0): boolean =>
  value >= least && (most === 0 || value <= most);

function range(request: Request, state: State, actual?: Reply): Reply {
  const { limit = 0, sort_target: target } = request;
  const all = state.filter((kv) => covers(request, kv));
  if (request.count_only) return { count: all.length };
  const direction = request.sort_order === 'DESCEND' ? -1 : 1;
  const places = new Map(actual?.kvs?.map(({ key }, place) => [key, place]));
  const placeOf = ({ key }: KeyValue): number => places.get(key) ?? places.size;
  const wanted = all
    .filter((kv) => isWithin(kv.mod_revision, request.min_mod_revision, request.max_mod_revision))
    .filter((kv) =>
      isWithin(kv.create_revision, request.min_create_revision, request.max_create_revision),
    )
    .sort(
      (a, b) =>
        direction * order(target ? TARGETS[target] : 'key', a, b) || placeOf(a) - placeOf(b),
    );
  const kvs = wanted
    .slice(0, limit > 0 ? limit : undefined)
    .map((kv) => (request.keys_only ? { ...kv, value: '' } : kv));
  return { kvs, more: kvs.length < wanted.length, count: all.length };
}

interface Outcome {
  readonly reply: Reply;
  readonly state: State;
  /** A put keeps the value or lease of a key that does not exist, so etcd must refuse it all. */
  readonly lacksKey: boolean;
}

/**
 * Performs a request just after the revision `base`. Fields are in the order of the wire.
 * The call's actual reply decides only the order of keys that a sort ranks equally.
 */
export function perform(
  call: { readonly method: string; readonly request: Request; readonly reply?: Reply },
  base: number,
  stateAt: (revision: number) => State,
): Outcome {
  let state = stateAt(base);
  let header = { revision: base };
  let lacksKey = false;
  const step = (method: string, request: Request, actual?: Reply): Reply => {
    const { key = '', revision = 0, compare = [], prev_kv: wantsOld } = request;
    if (method === 'Range')
      return { header, ...range(request, revision > 0 ? stateAt(revision) : state, actual) };
    if (method === 'Txn') {
      // Even a nested transaction compares with the state before the outermost one.
      const succeeded = compare.every((one) => holds(one, stateAt(base)));
      const responses = stepsOf(succeeded ? request.success : request.failure).map(
        ([name, one], i) => ({ [name]: step(name, one, actual?.responses?.[i]?.[name]) }),
      );
      return { succeeded, responses };
    }
    const old = state.filter((kv) => covers(request, kv));
    state = state.filter((kv) => !old.includes(kv));
    if (method === 'Put' || old.length > 0) header = { revision: base + 1 };
    if (method === 'DeleteRange')
      return { header, deleted: old.length, prev_kvs: wantsOld ? old : [] };
    const [previous] = old;
    if (!previous && (request.ignore_value || request.ignore_lease)) lacksKey = true;
    const kv = {
      key,
      create_revision: previous?.create_revision ?? base + 1,
      mod_revision: base + 1,
      version: (previous?.version ?? 0) + 1,
      value: request.ignore_value ? previous?.value : request.value,
      lease: request.ignore_lease ? previous?.lease : request.lease,
    };
    state = [...state, kv].sort((a, b) => order('key', a, b));
    return { header, prev_kv: wantsOld ? previous : undefined };
  };
  const reply = step(call.method, call.request, call.reply);
  return { reply, state, lacksKey };
}

/** The longest list of a transaction counts, and a nested one has only what that leaves over. */
function operationsIn(request: Request): number {
  const { compare = [], success = [], failure = [] } = request;
  const nested = branchesOf(request).map(([, one]) => operationsIn(one));
  return Math.max(compare.length, success.length, failure.length) + Math.max(0, ...nested);
}

/** The error with which etcd refuses a request in any state. Nested steps are drawn valid. */
export function objectionTo(method: string, request: Request): string | undefined {
  if (method !== 'Txn' && !request.key) return 'key is not provided';
  if (request.ignore_value && request.value) return 'value is provided';
  if (request.ignore_lease && request.lease) return 'lease is provided';
  const steps = stepsOf(request.success);
  if (operationsIn(request) > MAX_TXN_OPS) return 'too many operations';
  const writes = steps.filter(([name]) => name === 'Put' || name === 'DeleteRange');
  const changesTwice = writes.some(
    ([name, { key = '' }]) =>
      name === 'Put' && writes.filter(([, one]) => covers(one, { key })).length > 1,
  );
  return changesTwice ? 'duplicate key' : undefined;
}

const branchesOf = ({ success, failure }: Request): [string, Request][] => [
  ...stepsOf(success),
  ...stepsOf(failure),
];

/** A member answers a transaction by itself if that has nothing but serializable reads. */
export const isSerializable = (method: string, request: Request): boolean =>
  method === 'Txn'
    ? branchesOf(request).every(([, one]) => one.serializable)
    : request.serializable === true;

/** The request, and those nested in it that were performed according to its reply. */
export function performedParts(request: Request, reply: Reply = {}): Request[] {
  const steps = stepsOf(reply.succeeded ? request.success : request.failure);
  return [
    request,
    ...steps.flatMap(([name, one], i) => performedParts(one, reply.responses?.[i]?.[name])),
  ];
}

export function eventsOf(revision: number, before: State, after: State): Event[] {
  const puts = after
    .filter((kv) => kv.mod_revision === revision)
    .map((kv): Event => ({ kv, prev_kv: before.find(({ key }) => key === kv.key) }));
  const deletes = before
    .filter((kv) => !after.some(({ key }) => key === kv.key))
    .map((kv): Event => ({
      type: 'DELETE',
      kv: { key: kv.key, mod_revision: revision },
      prev_kv: kv,
    }));
  return [...puts, ...deletes];
}

/** The request, and all that are nested in it. */
export const partsOf = (request: Request): Request[] => [
  request,
  ...branchesOf(request).flatMap(([, one]) => partsOf(one)),
];

export const hasChanged = (method: string, { deleted = 0, responses }: Reply): boolean =>
  method === 'Put' || deleted > 0 || stepsOf(responses).some((step) => hasChanged(...step));

export const keysIn = ({ kvs = [], prev_kvs = [], prev_kv, responses }: Reply): KeyValue[] => [
  ...kvs,
  ...prev_kvs,
  ...(prev_kv ? [prev_kv] : []),
  ...stepsOf(responses).flatMap(([, one]) => keysIn(one)),
];
