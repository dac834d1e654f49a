/** One node for all the Gossip Glomers challenges. What it is asked tells it the workload. */
import { call, node, send, serve, type Body } from './library.ts';

let generated = 0;
let neighbours: string[] | undefined;
const messages = new Set<number>();
const unconfirmed = new Map<string, Set<number>>();
const sums: Record<string, number> = {};
const logs: Record<string, number[]> = {};
const commits: Record<string, number> = {};
const registers: Record<number, number> = {};

function learn(heard: number[], from: string): void {
  for (const message of heard.filter((one) => !messages.has(one))) {
    messages.add(message);
    for (const [id, due] of unconfirmed) if (id !== from) due.add(message);
  }
}

setInterval(() => {
  for (const [id, due] of unconfirmed) {
    const batch = [...due];
    if (batch.length === 0) continue;
    void call(id, { type: 'batch', batch }).then(() => batch.forEach((one) => due.delete(one)));
  }
  if (node.id in sums) node.others.forEach((id) => send(id, { type: 'sum', sum: sums[node.id] }));
}, 250);

/** The first node keeps all logs. */
const atFirst = (handler: (body: Body) => Body | void) => async (body: Body) =>
  node.id === node.all[0] ? handler(body) : call(node.all[0] as string, body);

serve({
  echo: ({ echo }) => ({ echo }),
  generate: () => ({ id: `${node.id}-${++generated}` }),
  topology({ topology }) {
    neighbours = topology[node.id];
    for (const id of neighbours ?? []) unconfirmed.set(id, new Set());
  },
  broadcast: ({ message }, src) => learn([message], src),
  batch: ({ batch }, src) => learn(batch, src),
  add: ({ delta }) => void (sums[node.id] = (sums[node.id] ?? 0) + delta),
  sum: ({ sum }, src) => void (sums[src] = Math.max(sums[src] ?? 0, sum)),
  read: () =>
    neighbours
      ? { messages: [...messages] }
      : { value: Object.values(sums).reduce((a, b) => a + b, 0) },
  send: atFirst(({ key, msg }) => ({ offset: (logs[key] ??= []).push(msg) - 1 })),
  poll: atFirst(({ offsets }) => {
    const from = (key: string) => (logs[key] ?? []).map((msg, i) => [i, msg]).slice(offsets[key]);
    return { msgs: Object.fromEntries(Object.keys(offsets).map((key) => [key, from(key)])) };
  }),
  commit_offsets: atFirst(({ offsets }) => void Object.assign(commits, offsets)),
  list_committed_offsets: atFirst(({ keys }) => ({
    offsets: Object.fromEntries(keys.map((key: string) => [key, commits[key] ?? 0])),
  })),
  txn({ txn }) {
    const written: Record<number, number> = {};
    const steps = txn.map(([kind, key, value]: [string, number, number]) => {
      if (kind === 'w') registers[key] = written[key] = value;
      return [kind, key, registers[key] ?? null];
    });
    node.others.forEach((id) => send(id, { type: 'written', written }));
    return { txn: steps };
  },
  written: ({ written }) => void Object.assign(registers, written),
});
