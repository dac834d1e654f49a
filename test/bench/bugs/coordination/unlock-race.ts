/** Two workers release a Redis lock after checking that they still own it. */
import { hostname } from 'node:os';
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';
import { every, sleep, start } from '../kit.ts';
import { fixed } from '../switch.ts';

const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then
  return redis.call('getdel', KEYS[1])
end`;

start({
  worker() {
    const redis = new Redis({ host: 'redis' });
    const me = hostname();
    /** Returns the owner of the lock that it deleted. */
    async function release() {
      if (fixed()) return redis.eval(RELEASE, 1, 'lock', me);
      return (await redis.get('lock')) === me ? redis.getdel('lock') : null;
    }
    void every(500, async () => {
      if ((await redis.set('lock', me, 'PX', 1000, 'NX')) === null) return;
      await sleep(300);
      observe({ released: (await release()) ?? me });
    });
  },
});
