/** A store replaces its state file atomically before it acknowledges a record. */
import { renameSync, writeFileSync } from 'node:fs';
import { observe } from 'schism/observe';
import { call, every, load, retry, serve, start, syncDirectory } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  store() {
    const ids = new Set(load<number[]>('ids.json', []));
    observe({ stored: ids.size });
    serve({
      add({ id }: { id: number }) {
        writeFileSync('ids.tmp', JSON.stringify([...ids.add(id)]), { flush: true });
        renameSync('ids.tmp', 'ids.json');
        if (fixed()) syncDirectory();
        observe({ stored: ids.size });
      },
    });
  },
  client: () =>
    every(1000, async (id) => {
      await retry(() => call('store/add', { id }));
      observe({ acknowledged: id });
    }),
});
