/** Takes numbers from a counter in Redis, which it finds through Sentinel. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { observe } from 'schism/observe';

const sentinels = [1, 2, 3].map((i) => ({ host: `sentinel-${i}` }));
// After a reconnect, WAIT would not cover the INCR before it.
const noRetries = { enableOfflineQueue: false, autoResendUnfulfilledCommands: false };
// Without the detector, a client stays with the old primary until that is made a replica.
const primary = { sentinels, name: 'main', failoverDetector: true };
const redis = new Redis({ ...primary, commandTimeout: 1000, ...noRetries });
const replicas = Number(process.env['WAIT'] ?? 0);
const booked: number[] = [];

async function book(): Promise<void> {
  const [number, copies] = await Promise.all([
    redis.incr('number'),
    replicas === 0 ? 0 : redis.wait(replicas, 500),
  ]);
  if (copies >= replicas) booked.push(number);
  observe({ booked });
}

redis.on('error', () => {});
for (;;) {
  await book().catch(() => {});
  await sleep(1000);
}
