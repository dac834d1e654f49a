/** An API limits its concurrent queries with a pool of four slots. */
import { observe } from 'schism/observe';
import { call, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  db: () => serve({ query: () => sleep(5) }),
  api() {
    let free = 4;
    setInterval(() => void handle().catch(() => {}), 500);
    async function handle() {
      observe({ free });
      if (free === 0) return;
      free--;
      try {
        await call('db/query');
        if (!fixed()) free++;
      } finally {
        if (fixed()) free++;
      }
    }
  },
});
