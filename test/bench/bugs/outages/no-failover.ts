/** An app knows two servers, either of which can answer. */
import { observe } from 'schism/observe';
import { call, every, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

const store = () => serve({ read: () => 1 });

start({
  store1: store,
  store2: store,
  app() {
    let current = 0;
    return every(300, async () => {
      try {
        await call(`store${1 + current}/read`, {}, 500);
        observe({ servedAt: Date.now() - Date.UTC(2026, 0, 1) });
      } catch {
        if (fixed()) current = 1 - current;
      }
    });
  },
});
