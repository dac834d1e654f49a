/** A collector acknowledges events at once and writes them in batches. */
import { observe } from 'schism/observe';
import { call, every, load, retry, save, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  collector() {
    const ids = new Set(load<number[]>('events.json', []));
    const flush = () => save('events.json', [...ids]);
    observe({ stored: ids.size });
    setInterval(flush, 1000);
    serve({ add: ({ id }: { id: number }) => observe({ stored: ids.add(id).size }) });
    process.on('SIGTERM', () => {
      if (fixed()) flush();
      process.exit(0);
    });
  },
  client: () =>
    every(500, async (id) => {
      await retry(() => call('collector/add', { id }));
      observe({ acknowledged: id });
    }),
});
