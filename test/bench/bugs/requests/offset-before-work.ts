/** A consumer copies the records of a log into a search index. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  log() {
    let [end, committed] = [0, 0];
    void every(1000, () => end++);
    serve({
      poll: () => (committed < end ? committed + 1 : null),
      commit: ({ offset }: { offset: number }) => (committed = Math.max(committed, offset)),
    });
  },
  index() {
    const indexed = new Set<number>();
    serve({
      put: ({ offset }: { offset: number }) => observe({ indexed: [...indexed.add(offset)] }),
    });
  },
  consumer: () =>
    every(400, async () => {
      const offset = await call<number | null>('log/poll');
      if (offset === null) return;
      if (!fixed()) await retry(() => call('log/commit', { offset }));
      await retry(() => call('index/put', { offset }));
      if (fixed()) await retry(() => call('log/commit', { offset }));
    }),
});
