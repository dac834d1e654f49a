/** A store appends each record to a log and syncs it. */
import { appendFileSync, existsSync, fsync, openSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { observe } from 'schism/observe';
import { call, every, retry, serve, sleep, start, syncDirectory } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  store() {
    const lines = existsSync('log') ? readFileSync('log', 'utf8').split('\n') : [];
    const ids = new Set(lines.map(Number).filter(Boolean));
    const log = openSync('log', 'a');
    syncDirectory();
    observe({ stored: ids.size });
    serve({
      async add({ id }: { id: number }) {
        // A crash may have left an incomplete line.
        appendFileSync(log, `\n${id}\n`);
        observe({ stored: ids.add(id).size });
        // Group commit: one sync serves all writes of the next 10 ms.
        const synced = sleep(10).then(() => promisify(fsync)(log));
        if (fixed()) await synced;
      },
    });
  },
  client: () =>
    every(1000, async (id) => {
      await retry(() => call('store/add', { id }));
      observe({ acknowledged: id });
    }),
});
