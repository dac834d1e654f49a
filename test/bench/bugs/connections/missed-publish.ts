/** A gateway learns of revoked tokens through a Redis channel. */
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';
import { every, retry, start } from '../kit.ts';
import { fixed } from '../switch.ts';

const open = () => new Redis({ host: 'redis', maxRetriesPerRequest: null }).on('error', () => {});

start({
  admin() {
    const redis = open();
    const revoke = (token: number) =>
      redis.multi().sadd('revoked', token).publish('revocations', String(token)).exec();
    void every(1000, revoke, 5);
  },
  gateway() {
    const [redis, subscriber] = [open(), open()];
    const revoked = new Set<string>();
    const add = (token: string) => observe({ revoked: revoked.add(token).size });
    async function synchronize() {
      await subscriber.subscribe('revocations');
      (await redis.smembers('revoked')).forEach(add);
    }
    subscriber.on('message', (_channel, token) => add(token));
    subscriber[fixed() ? 'on' : 'once']('ready', () => void retry(synchronize));
  },
});
