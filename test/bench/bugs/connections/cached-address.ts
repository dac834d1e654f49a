/** A client looks its server up once, and keeps the address. */
import { lookup } from 'node:dns/promises';
import { observe } from 'schism/observe';
import { call, every, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  server: () => serve({ ping: () => 'pong' }),
  client() {
    let known: string | undefined;
    void every(300, async () => {
      known ??= (await lookup('server')).address;
      const isServed = await call(`${known}/ping`, {}, 500).then(Boolean, () => false);
      observe({ served: isServed });
      if (fixed() && !isServed) known = undefined;
    });
  },
});
