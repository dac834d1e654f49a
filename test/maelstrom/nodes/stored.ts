/** kafka, txn-list-append and txn-rw-register, with all state in lin-kv. */
import { bug, serve, update, type Body } from './library.ts';

const withLogs = <Result>(change: (logs: Record<string, number[]>) => Result) =>
  update('logs', {}, change);

const mapValues = (object: Body, map: (key: string, value: number) => unknown) =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(key, value)]));

serve({
  send: ({ key, msg }) => withLogs((logs) => ({ offset: (logs[key] ??= []).push(msg) - 1 })),
  poll: ({ offsets }) =>
    withLogs((logs) => ({
      msgs: mapValues(offsets, (key, from) =>
        (logs[key] ?? []).map((msg, i) => [i, msg]).slice(from + Number(bug === 'skips')),
      ),
    })),
  commit_offsets: ({ offsets }) => update('commits', {}, (all) => void Object.assign(all, offsets)),
  list_committed_offsets: () => update('commits', {}, (offsets) => ({ offsets })),
  txn: ({ txn }) =>
    update('store', {}, (store: Body) => ({
      txn: txn.map(([kind, key, value]: [string, number, number]) => {
        if (kind === 'r') return [kind, key, store[key] ?? null];
        store[key] = kind === 'w' ? value : [...(store[key] ?? []), value];
        return [kind, key, value];
      }),
    })),
});
