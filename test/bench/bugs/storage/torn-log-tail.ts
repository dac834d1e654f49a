/** A store recovers from a log whose last record may be incomplete. */
import { appendFileSync, readFileSync, truncateSync } from 'node:fs';
import { observe } from 'schism/observe';
import { call, every, retry, serve, start, syncDirectory } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  store() {
    const text = readFileSync('log', { encoding: 'utf8', flag: 'a+' });
    syncDirectory();
    const complete = text.slice(0, text.lastIndexOf('\n') + 1);
    if (fixed() && complete !== text) truncateSync('log', complete.length);
    const ids = new Set([...complete.matchAll(/^add (\d+);$/gm)].map(([, id]) => Number(id)));
    observe({ stored: ids.size });
    serve({
      add({ id }: { id: number }) {
        appendFileSync('log', `add ${id};\n`, { flush: true });
        observe({ stored: ids.add(id).size });
      },
    });
  },
  client: () =>
    every(500, async (id) => {
      await retry(() => call('store/add', { id }));
      observe({ acknowledged: id });
    }),
});
