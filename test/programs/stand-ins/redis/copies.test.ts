/** Replication and the append-only file. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { withRedis } from './with-redis.ts';
import { needs } from '../../../helpers/needs.ts';

/** Writes a value of every type, including an expiry, a pending stream entry and a random SPOP. */
async function fill(redis: Redis): Promise<void> {
  await redis.set('text', 'ü\r\n', 'EX', 1000);
  await redis.rpush('list', 'b', 'c');
  await redis.lpush('list', 'a');
  await redis.hset('hash', { one: 1, two: 2 });
  await redis.sadd('set', 'x', 'y', 'z', 'w');
  await redis.spop('set', 2);
  await redis.zadd('scores', 1.5, 'a', '-inf', 'b');
  await redis.xadd('log', '5-1', 'a', 'b');
  await redis.xadd('log', '*', 'c', 'd');
  await redis.xgroup('CREATE', 'log', 'team', 0);
  await redis.xreadgroup('GROUP', 'team', 'me', 'COUNT', 1, 'STREAMS', 'log', '>');
  await redis.eval('redis.call("incr", "n") return redis.call("incr", "n")', 0);
  await redis.multi().select(3).set('elsewhere', 1).select(0).exec();
}

/** Reads all the state that `fill` has written. */
async function seen(redis: Redis) {
  const all = {
    keys: (await redis.keys('*')).toSorted(),
    text: [await redis.get('text'), await redis.pexpiretime('text')],
    list: await redis.lrange('list', 0, -1),
    hash: await redis.hgetall('hash'),
    set: (await redis.smembers('set')).toSorted(),
    scores: await redis.zrange('scores', 0, -1, 'WITHSCORES'),
    log: await redis.xrange('log', '-', '+'),
    groups: await redis.xinfo('GROUPS', 'log'),
    pending: await redis.xpending('log', 'team'),
    n: await redis.get('n'),
  };
  await redis.select(3);
  const elsewhere = await redis.get('elsewhere');
  await redis.select(0);
  return { ...all, elsewhere };
}

test('a replica receives the existing data and later writes, and is read-only', async () => {
  await withRedis(async ({ redis, port }) => {
    await fill(redis);
    await withRedis(
      async ({ redis: replica }) => {
        await expect.poll(() => replica.info('replication')).toContain('master_link_status:up');
        expect(await seen(replica)).toEqual(await seen(redis));
        await redis.flushall();
        await fill(redis);
        expect(await redis.wait(1, 5000)).toBe(1);
        expect(await seen(replica)).toEqual(await seen(redis));
        await expect(replica.set('a', 'b')).rejects.toThrow('READONLY');
        await replica.replicaof('NO', 'ONE');
        expect(await replica.set('a', 'b')).toBe('OK');
        expect(await redis.exists('a')).toBe(0);
      },
      { replica_of: `127.0.0.1:${port}` },
    );
  });
});

test('without a replica WAIT times out', async () => {
  await withRedis(async ({ redis }) => {
    await redis.set('a', 'b');
    expect(await redis.wait(1, 10)).toBe(0);
  });
});

test('a restart recovers the append-only file, and drops a torn command', async () => {
  needs('fsync of a folder', process.platform !== 'win32');
  const directory = mkdtempSync(join(tmpdir(), 'redis-file-'));
  try {
    const settings = { directory, append_only: 'always' } as const;
    let before: unknown;
    await withRedis(async ({ redis }) => {
      await fill(redis);
      before = await seen(redis);
    }, settings);
    const file = join(directory, 'schism-redis.aof');
    const whole = readFileSync(file);
    appendFileSync(file, '*1\r\n$5\r\nMULTI\r\n*2\r\n$3\r\nDEL\r\n$4\r\nlist\r\n*2\r\n$3\r\nDE');
    await withRedis(async ({ redis }) => {
      expect(await seen(redis)).toEqual(before);
      expect(readFileSync(file)).toEqual(whole);
    }, settings);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
