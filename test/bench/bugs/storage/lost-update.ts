/** Two workers take invoice numbers from a counter in Redis. */
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';
import { every, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  worker() {
    const redis = new Redis({ host: 'redis' });
    const numbers: number[] = [];
    async function next() {
      if (fixed()) return redis.incr('invoice');
      const number = Number(await redis.get('invoice')) + 1;
      await redis.set('invoice', number);
      return number;
    }
    void every(2000, async () => {
      numbers.push(await next());
      observe({ numbers });
    });
  },
});
