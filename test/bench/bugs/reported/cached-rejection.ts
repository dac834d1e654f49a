/** Callers share one request for a token, which is valid for a minute. */
import { call, every, retry, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';
import { markWork, openRedis } from './clients.ts';

start({
  auth: () => serve({ token: () => Date.now() + 60_000 }),
  async worker() {
    const redis = openRedis();
    let validUntil = await retry(() => call<number>('auth/token'));
    let refresh: Promise<number> | null = null;
    await every(1000, async () => {
      try {
        if (Date.now() > validUntil) validUntil = await (refresh ??= call<number>('auth/token'));
        refresh = null;
      } finally {
        if (fixed()) refresh = null;
      }
      await markWork(redis);
    });
  },
});
