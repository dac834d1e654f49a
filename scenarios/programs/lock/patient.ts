/** A worker that waits for its lock, and reports the lock's remaining validity when it gets it. */
import { Redis } from 'ioredis';
import Redlock from 'redlock';
import { observe } from 'schism/observe';

const server = new Redis({
  host: 'redis',
  protocol: 2,
  disableClientInfo: true,
  enableReadyCheck: false,
});
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const locks = new Redlock([server]);

for (;;) {
  const lock = await locks.acquire(['account'], 1000).catch(() => null);
  if (lock === null) continue;
  observe({ goodForMs: lock.expiration - Date.now() });
  await sleep(600);
  await lock.release().catch(() => {});
  await sleep(300);
}
