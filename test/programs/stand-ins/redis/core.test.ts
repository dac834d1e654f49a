/** The Redis features that locks and counters need: strings, expiry and transactions. */
import { expect, test, vi } from 'vitest';
import { withRedis } from './with-redis.ts';

const unlock = `
  if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
  return redis.call('del', KEYS[1])
`;

test('only the first of two clients gets a lock, and only its owner releases it', async () => {
  await withRedis(async ({ redis, connect }) => {
    const other = connect();
    expect(await redis.set('door', 'mine', 'PX', 60_000, 'NX')).toBe('OK');
    expect(await other.set('door', 'yours', 'PX', 60_000, 'NX')).toBeNull();
    expect(await other.eval(unlock, 1, 'door', 'yours')).toBe(0);
    expect(await redis.eval(unlock, 1, 'door', 'mine')).toBe(1);
    expect(await other.set('door', 'yours', 'PX', 60_000, 'NX')).toBe('OK');
  });
});

test('a clock that jumps ahead expires a key early, and one set back delays expiry', async () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(1_000_000);
  try {
    await withRedis(async ({ redis }) => {
      await redis.mset('short', 'a', 'long', 'b');
      await redis.pexpire('short', 5000);
      await redis.expire('long', 60);
      clock.mockReturnValue(1_004_999);
      expect(await redis.pttl('short')).toBe(1);
      clock.mockReturnValue(1_005_000);
      expect(await redis.pttl('short')).toBe(0);
      clock.mockReturnValue(1_005_001);
      expect(await redis.mget('short', 'long')).toEqual([null, 'b']);
      clock.mockReturnValue(900_000);
      expect(await redis.ttl('long')).toBe(160);
    });
  } finally {
    clock.mockRestore();
  }
});

test('a transaction runs only if no watched key has changed since', async () => {
  await withRedis(async ({ redis, connect }) => {
    const other = connect();
    await redis.set('stock', 1);
    await redis.watch('stock');
    await other.decr('stock');
    expect(await redis.multi().set('sold', 'yes').exec()).toBeNull();
    expect(await redis.exists('sold')).toBe(0);
    await redis.watch('stock');
    expect(await redis.multi().incr('stock').get('stock').exec()).toEqual([
      [null, 1],
      [null, '1'],
    ]);
  });
});

test('a key that expires while it is watched aborts the transaction, too', async () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(1000);
  try {
    await withRedis(async ({ redis }) => {
      await redis.set('lease', 'x', 'PX', 50);
      await redis.watch('lease');
      clock.mockReturnValue(1051);
      expect(await redis.multi().set('a', 'b').exec()).toBeNull();
    });
  } finally {
    clock.mockRestore();
  }
});

test('strings are bytes, not text', async () => {
  await withRedis(async ({ redis }) => {
    const bytes = Buffer.from([0, 13, 10, 128, 255]);
    await redis.set('raw', bytes);
    expect(await redis.getBuffer('raw')).toEqual(bytes);
    expect(await redis.strlen('raw')).toBe(5);
    expect(await redis.append('raw', 'ü')).toBe(7);
  });
});

test('a client without the password cannot read data', async () => {
  await withRedis(
    async ({ redis, connect }) => {
      await redis.set('a', 'b');
      const stranger = connect();
      await expect(stranger.auth('wrong')).rejects.toThrow('WRONGPASS');
      await stranger.reset();
      await expect(stranger.get('a')).rejects.toThrow('NOAUTH');
    },
    { password: 'secret' },
  );
});
