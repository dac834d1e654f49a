/** Counts through the Sentinel support of node-redis, with its default settings. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createSentinel } from 'redis';

const sentinelRootNodes = [{ host: 'sentinel', port: 26_379 }];
const redis = createSentinel({ name: 'main', sentinelRootNodes }).on('error', () => {});
await redis.connect();
for (; ; await sleep(1000)) {
  const count = await redis.incr('count').catch(() => null);
  if (count !== null) console.log(`${count} from ${redis.getMasterNode()?.host}`);
}
