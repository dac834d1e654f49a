/** g-counter and pn-counter: each node gossips its own sum, or all share one in seq-kv. */
import { bug, call, node, send, serve } from './library.ts';

const sums: Record<string, { count: number; sum: number }> = {};

setInterval(() => node.others.forEach((id) => send(id, { type: 'gossip', sums })), 1000);

const shared = async (): Promise<number> =>
  (await call('seq-kv', { type: 'read', key: 'sum' }))['value'] ?? 0;

serve({
  async add({ delta }) {
    const { count, sum } = sums[node.id] ?? { count: 0, sum: 0 };
    sums[node.id] = { count: count + 1, sum: sum + delta };
    if (bug !== 'no-cas') return;
    await call('seq-kv', { type: 'write', key: 'sum', value: (await shared()) + delta });
  },
  gossip(body) {
    const newer = bug === 'largest-wins' ? 'sum' : 'count';
    for (const [id, theirs] of Object.entries(body['sums'] as typeof sums)) {
      if (theirs[newer] > (sums[id]?.[newer] ?? -Infinity)) sums[id] = theirs;
    }
  },
  read: async () => ({
    value: bug === 'no-cas' ? await shared() : Object.values(sums).reduce((a, b) => a + b.sum, 0),
  }),
});
