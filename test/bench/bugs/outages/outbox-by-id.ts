/** A row gets its id when it is inserted, and becomes visible when it is committed. */
import { observe } from 'schism/observe';
import { call, every, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  db() {
    let lastId = 0;
    const unsent = new Set<number>();
    serve({
      insert: () => ++lastId,
      commit: ({ id }: { id: number }) => void unsent.add(id),
      take({ above }: { above: number }) {
        const ids = [...unsent].filter((id) => id > above);
        for (const id of ids) unsent.delete(id);
        observe({ leftBehind: unsent.size });
        return ids;
      },
    });
  },
  async api() {
    const order = async () => call('db/commit', { id: await call('db/insert', {}, 9000) }, 9000);
    for (;;) {
      await sleep(300);
      order().catch(() => {});
    }
  },
  relay() {
    let last = 0;
    return every(500, async () => {
      last = Math.max(last, ...(await call<number[]>('db/take', { above: fixed() ? 0 : last })));
    });
  },
});
