/** A worker takes jobs from a Redis list. */
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';
import { every, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  async producer() {
    const redis = new Redis({ host: 'redis' });
    await every(1000, (job) => redis.lpush('jobs', job), 5);
    await every(300, async () => observe({ done: await redis.scard('done') }));
  },
  async worker() {
    const redis = new Redis({ host: 'redis' });
    const take = async () =>
      fixed()
        ? ((await redis.lindex('working', 0)) ?? redis.brpoplpush('jobs', 'working', 1))
        : ((await redis.brpop('jobs', 1))?.[1] ?? null);
    for (;;) {
      const job = await take();
      if (job === null) continue;
      await sleep(30);
      await redis.sadd('done', job);
      if (fixed()) await redis.lrem('working', 1, job);
    }
  },
});
