/** A worker polls a queue. Its fix gives up too, but loudly, so that its supervisor restarts it. */
import { observe } from 'schism/observe';
import { call, serve, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  queue: () => serve({ poll: () => null }),
  async worker() {
    setInterval(() => {}, 60_000);
    for (let failures = 0; failures < 10;) {
      failures = await call('queue/poll').then(
        () => 0,
        () => failures + 1,
      );
      if (failures === 0) observe({ polledAt: Date.now() - Date.UTC(2026, 0, 1) });
      await sleep(failures < 5 ? 500 : 2000);
    }
    if (fixed()) throw new Error('the queue does not answer');
  },
});
