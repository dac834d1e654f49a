/** An application writes to a primary and reads from its replica. */
import { observe } from 'schism/observe';
import { call, every, retry, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  primary() {
    let version = 0;
    serve({
      write() {
        const update = { version: ++version };
        void retry(() => call('replica/apply', update));
        return version;
      },
      read: () => version,
    });
  },
  replica() {
    let applied = 0;
    serve({
      apply: ({ version }: { version: number }) => (applied = Math.max(applied, version)),
      read: () => applied,
    });
  },
  app: () =>
    every(1000, async () => {
      const wrote = await call<number>('primary/write');
      await sleep(300);
      let read = await call<number>('replica/read');
      if (fixed() && read < wrote) read = await call<number>('primary/read');
      observe({ wrote, read });
    }),
});
