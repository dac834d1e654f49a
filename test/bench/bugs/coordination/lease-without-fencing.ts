/** Two workers update a stored counter while they hold a lease. */
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { call, every, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  storage() {
    let [value, writes, highest] = [0, 0, 0];
    function fence(token: number) {
      if (fixed() && token < highest) throw new Error('stale token');
      highest = Math.max(highest, token);
    }
    serve({
      read({ token }: { token: number }) {
        fence(token);
        return value;
      },
      write(update: { token: number; value: number }) {
        fence(update.token);
        value = update.value;
        observe({ value, writes: ++writes });
      },
    });
  },
  worker: () =>
    every(1000, async () => {
      const token = await call<number | null>('leases/acquire', { name: hostname() });
      if (token === null) return;
      const value = await call<number>('storage/read', { token });
      await sleep(30);
      await call('storage/write', { token, value: value + 1 });
      await call('leases/release', { token });
    }),
});
