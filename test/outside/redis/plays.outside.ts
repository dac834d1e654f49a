/** Several connections, replicas, Sentinels and time: the stand-ins reply as real servers do. */
import { describe, expect, test } from 'vitest';
import { expectGolden } from '../../helpers/golden.ts';
import { format, readRecord } from '../../programs/stand-ins/redis/record.ts';
import { play } from './play.ts';
import { isInstalled } from './real-redis.ts';
import { ourRedis, ourSentinel, realRedis, realSentinel } from './servers.ts';

if (!isInstalled)
  console.warn('No redis-server here: only the stand-ins are compared with the recording.');

const name = 'redis-plays.txt';
const scripts = [...readRecord(name)];
const withSentinel = scripts.filter(([title]) => title.startsWith('Sentinel'));

// The scripts mostly wait for timers, so they run side by side.
describe.concurrent('the stand-ins reply as recorded', () => {
  test.each(scripts)('%s', async (_title, script) => {
    expect(await play({ redis: ourRedis, sentinel: ourSentinel }, script)).toEqual(script);
  });
});

describe.skipIf(!isInstalled).concurrent('with the real servers', () => {
  test('their replies match the recording', async () => {
    const real = { redis: realRedis, sentinel: realSentinel };
    const played = scripts.map(async ([title, script]) => format(title, await play(real, script)));
    expectGolden(name, (await Promise.all(played)).join(''));
  });

  test.each(withSentinel)('our Sentinel with real servers: %s', async (_title, script) => {
    expect(await play({ redis: realRedis, sentinel: ourSentinel }, script)).toEqual(script);
  });

  test.each(withSentinel)('the real Sentinel with our servers: %s', async (_title, script) => {
    expect(await play({ redis: ourRedis, sentinel: realSentinel }, script)).toEqual(script);
  });
});
