/** Two workers run a periodic task under a Redis lock. */
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';
import { every, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  worker() {
    const redis = new Redis({ host: 'redis' });
    async function lock() {
      if (fixed()) return (await redis.set('lock', 1, 'PX', 500, 'NX')) !== null;
      if ((await redis.setnx('lock', 1)) === 0) return false;
      await redis.pexpire('lock', 500);
      return true;
    }
    void every(700, async () => observe({ gotLock: await lock() }));
  },
});
