/** What a single, correct etcd does with a request for keys. */
import { TARGETS } from '../api.ts';
import type { Compare, Event, KeyValue, Op, Reply, Request } from '../api.ts';

/** All keys at one revision, in their order. */
export type State = readonly KeyValue[];

export const covers = ({ key = '', range_end: end }: Request, kv: KeyValue): boolean =>
  end === undefined ? kv.key === key : kv.key >= key && kv.key < end;

export const byKey = (a: KeyValue, b: KeyValue): number =>
  Number(a.key > b.key) - Number(a.key < b.key);

export const stepsOf = <Message>(ops: readonly Op<Message>[] = []): [string, Message][] =>
  ops.flatMap((op) => Object.entries(op));

function holds(compare: Compare, state: State): boolean {
  const [field, kv] = [TARGETS[compare.target], state.find(({ key }) => key === compare.key)];
  if (kv === undefined && field === 'value') return false;
  const [own, given] = [kv?.[field] ?? 0, compare[field] ?? 0];
  const results = {
    EQUAL: own === given,
    NOT_EQUAL: own !== given,
    GREATER: own > given,
    LESS: own < given,
  };
  return results[compare.result];
}

function range(request: Request, state: State): Reply {
  const all = state.filter((kv) => covers(request, kv));
  if (request.count_only) return { count: all.length };
  if (request.sort_order === 'DESCEND') all.reverse();
  const kvs = all
    .slice(0, request.limit)
    .map((kv) => (request.keys_only ? { ...kv, value: '' } : kv));
  return { kvs, more: kvs.length < all.length, count: all.length };
}

/** Performs a request just after the revision `base`. Fields are in the order of the wire. */
export function perform(
  call: { readonly method: string; readonly request: Request },
  base: number,
  stateAt: (revision: number) => State,
): { reply: Reply; state: State } {
  let state = stateAt(base);
  const step = (method: string, request: Request): Reply => {
    const { key = '', value, revision, compare = [], prev_kv: wantsOld } = request;
    if (method === 'Range') return range(request, revision ? stateAt(revision) : state);
    if (method === 'Txn') {
      // Even a nested transaction compares with the state before the outermost one.
      const succeeded = compare.every((one) => holds(one, stateAt(base)));
      const steps = stepsOf(succeeded ? request.success : request.failure);
      return { succeeded, responses: steps.map(([name, one]) => ({ [name]: step(name, one) })) };
    }
    const old = state.filter((kv) => covers(request, kv));
    state = state.filter((kv) => !old.includes(kv));
    if (method === 'DeleteRange') return { deleted: old.length, prev_kvs: wantsOld ? old : [] };
    const { create_revision = base + 1, version = 0, lease: kept } = old[0] ?? {};
    const lease = request.ignore_lease ? kept : request.lease;
    const kv = { key, create_revision, mod_revision: base + 1, version: version + 1, value, lease };
    state = [...state, kv].sort(byKey);
    return { prev_kv: wantsOld ? old[0] : undefined };
  };
  const reply = step(call.method, call.request);
  return { reply, state };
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
  ...[...stepsOf(request.success), ...stepsOf(request.failure)].flatMap(([, one]) => partsOf(one)),
];

export const hasChanged = (method: string, { deleted = 0, responses }: Reply): boolean =>
  method === 'Put' || deleted > 0 || stepsOf(responses).some((step) => hasChanged(...step));

export const keysIn = ({ kvs = [], prev_kvs = [], prev_kv, responses }: Reply): KeyValue[] => [
  ...kvs,
  ...prev_kvs,
  ...(prev_kv ? [prev_kv] : []),
  ...stepsOf(responses).flatMap(([, one]) => keysIn(one)),
];
