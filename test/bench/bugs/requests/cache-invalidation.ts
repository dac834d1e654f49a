/** A reader fills a cache from a database, and a writer invalidates it. */
import { observe } from 'schism/observe';
import { between, call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

interface Entry {
  key: number;
  version: number;
}
const PRODUCTS = 3;

start({
  db() {
    const versions = Array<number>(PRODUCTS).fill(1);
    serve({
      read: ({ key }: Entry) => versions[key],
      update: ({ key }: Entry) => (versions[key] = (versions[key] ?? 0) + 1),
    });
  },
  cache() {
    const entries = new Map<number, number>();
    const invalidated = new Map<number, number>();
    serve({
      get: ({ key }: Entry) => entries.get(key),
      set({ key, version }: Entry) {
        const current = invalidated.get(key) ?? 0;
        if (fixed() && version < current) return;
        entries.set(key, version);
        observe({ cached: version, current });
      },
      invalidate({ key, version }: Entry) {
        entries.delete(key);
        invalidated.set(key, Math.max(version, invalidated.get(key) ?? 0));
      },
    });
  },
  reader: () =>
    every(400, async () => {
      const key = between(0, PRODUCTS);
      if ((await call('cache/get', { key })) !== null) return;
      await call('cache/set', { key, version: await call('db/read', { key }) });
    }),
  writer: () =>
    every(1500, async () => {
      const key = between(0, PRODUCTS);
      const version = await call('db/update', { key });
      await retry(() => call('cache/invalidate', { key, version }));
    }),
});
