/** Numbers invoices with a counter in Redis, which it finds through Sentinel. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';

const redis = new Redis({ sentinels: [{ host: 'sentinel' }], name: 'main' }).on('error', () => {});
const used = new Set<number>();

for (;;) {
  const number = await redis.incr('invoice').catch(() => null);
  if (number !== null) {
    if (used.has(number)) observe({ usedTwice: number });
    used.add(number);
  }
  await sleep(2000);
}
