/** Blocking commands, pub/sub and protocol errors. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, test, vi } from 'vitest';
import { withRedis } from './with-redis.ts';

test('the client that blocked first gets an item, and the others keep waiting', async () => {
  await withRedis(async ({ redis, connect }) => {
    const [first, second] = [connect(), connect()];
    const early = first.blpop('urgent', 'jobs', 0);
    await expect.poll(() => redis.info('clients')).toContain('blocked_clients:1');
    const late = second.blpop('jobs', 0);
    await expect.poll(() => redis.info('clients')).toContain('blocked_clients:2');
    await redis.rpush('jobs', 'a');
    expect(await early).toEqual(['jobs', 'a']);
    await redis.multi().rpush('jobs', 'b').rpush('jobs', 'c').exec();
    expect(await late).toEqual(['jobs', 'b']);
    expect(await redis.lrange('jobs', 0, -1)).toEqual(['c']);
  });
});

test('an item moved by BLMOVE unblocks a client that waits on the target list', async () => {
  await withRedis(async ({ redis, connect }) => {
    const moving = connect().blmove('in', 'out', 'LEFT', 'RIGHT', 0);
    const taking = connect().bzpopmin('scores', 0);
    const reading = connect().blpop('out', 0);
    await expect.poll(() => redis.info('clients')).toContain('blocked_clients:3');
    await redis.rpush('in', 'x');
    expect(await Promise.all([moving, reading])).toEqual(['x', ['out', 'x']]);
    await redis.zadd('scores', 2, 'b', 1, 'a');
    expect(await taking).toEqual(['scores', 'a', '1']);
  });
});

test('a stream wakes its readers, and a group gives each entry to one of them', async () => {
  await withRedis(async ({ redis, connect }) => {
    await redis.xgroup('CREATE', 'log', 'team', '$', 'MKSTREAM');
    const plain = connect().xread('BLOCK', 0, 'STREAMS', 'log', '$');
    const one = connect().xreadgroup('GROUP', 'team', 'one', 'BLOCK', 0, 'STREAMS', 'log', '>');
    await expect.poll(() => redis.info('clients')).toContain('blocked_clients:2');
    await redis.xadd('log', '1-1', 'a', 'b');
    const expected = [['log', [['1-1', ['a', 'b']]]]];
    expect(await Promise.all([plain, one])).toEqual([expected, expected]);
    expect(await redis.xreadgroup('GROUP', 'team', 'two', 'STREAMS', 'log', '>')).toBeNull();
  });
});

test('subscribers receive what is published to their channels and patterns', async () => {
  await withRedis(async ({ redis, connect }) => {
    const listener = connect();
    await listener.subscribe('news');
    await listener.psubscribe('new?');
    const heard = [once(listener, 'message'), once(listener, 'pmessage')];
    expect(await redis.publish('news', 'hello')).toBe(2);
    expect(await Promise.all(heard)).toEqual([
      ['news', 'hello'],
      ['new?', 'news', 'hello'],
    ]);
  });
});

test('malformed data is logged, and its sender gets an error and is disconnected', async () => {
  const complaint = vi.spyOn(console, 'error').mockReturnValue();
  try {
    await withRedis(async ({ port, redis }) => {
      const socket = connect(port, '127.0.0.1').setEncoding('latin1');
      socket.write('*2\r\n$3\r\nGET\r\n:5\r\n');
      const [answer] = (await once(socket, 'data')) as [string];
      await once(socket, 'end');
      expect(answer).toBe("-ERR Protocol error: expected '$', got ':'\r\n");
      expect(complaint.mock.calls.join()).toContain('sent an invalid Redis request');
      expect(await redis.ping()).toBe('PONG');
    });
  } finally {
    complaint.mockRestore();
  }
});
