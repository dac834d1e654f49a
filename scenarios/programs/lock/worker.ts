/** A worker that does its work under a lock, following redlock's README. */
import { Redis } from 'ioredis';
import Redlock from 'redlock';
import { observe } from 'schism/observe';

const servers = (process.env['REDIS'] ?? 'localhost').split(',').map((host) => new Redis({ host }));
const locks = new Redlock(servers, { retryCount: -1, retryDelay: 100 });
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

for (;;) {
  const lock = await locks.acquire(['account'], 1000);
  observe({ holding: true });
  await sleep(100 + Math.random() * 500);
  observe({ holding: false });
  // Releasing fails if the lock has expired or the servers have lost it.
  await lock.release().catch(() => {});
  await sleep(50);
}
