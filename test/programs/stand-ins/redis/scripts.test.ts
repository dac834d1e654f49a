/** Redis scripts: Lua 5.1 with its libraries, and isolation between scripts. */
import { expect, test } from 'vitest';
import { withRedis } from './with-redis.ts';

test('numbers, tables and missing values are converted as in Redis', async () => {
  await withRedis(async ({ redis }) => {
    const run = (script: string) => redis.eval(script, 0);
    expect(await run('return {1, 2.9, "x", true, false, nil, 3}')).toEqual([1, 2, 'x', 1, null]);
    expect(await run('return tostring(10 / 2) .. type(redis.call("get", "no"))')).toBe('5boolean');
    expect(await run('return redis.status_reply("FINE")')).toBe('FINE');
    await expect(run('return redis.error_reply("MY fault")')).rejects.toThrow(/^MY fault$/);
  });
});

test('a script gets replies in its own protocol, and not in that of its client', async () => {
  await withRedis(async ({ redis }) => {
    await redis.call('HELLO', 3);
    await redis.zadd('set', 7, 'a');
    const length = 'return #redis.call("zrange", "set", 0, -1, "withscores")';
    expect(await redis.eval(length, 0)).toBe(2);
    expect(await redis.eval(`redis.setresp(3) ${length}`, 0)).toBe(1);
  });
});

test('an uncaught command error ends a script and names its line', async () => {
  await withRedis(async ({ redis }) => {
    await redis.set('word', 'x');
    const fails = redis.eval('local a = 1\nreturn redis.call("incr", KEYS[1])', 1, 'word');
    await expect(fails).rejects.toThrow(/^ERR value is not an integer.*on @user_script:2\.$/);
    const caught = 'return redis.pcall("incr", KEYS[1]).err';
    expect(await redis.eval(caught, 1, 'word')).toBe('ERR value is not an integer or out of range');
  });
});

test('a script can change neither the globals nor the libraries of the next one', async () => {
  await withRedis(async ({ redis }) => {
    const attempts = [
      'leak = 1',
      '_G.leak = 1',
      'rawset(_G, "leak", 1)',
      'string.upper = nil',
      'rawset(string, "leak", 1)',
      'getmetatable("").__index.upper = nil',
      'getmetatable("").__index = nil',
      'redis.call = nil',
      'setmetatable(_G, {})',
    ];
    for (const attempt of attempts) {
      await expect(redis.eval(attempt, 0), attempt).rejects.toThrow(/^ERR/);
    }
    await expect(redis.eval('return leak', 0)).rejects.toThrow('nonexistent global');
    expect(await redis.eval('return ("a"):upper() .. string.upper("b")', 0)).toBe('AB');
  });
});

test('cjson and cmsgpack round-trip all bytes and values except empty lists', async () => {
  await withRedis(async ({ redis }) => {
    const packed = 'return cmsgpack.pack({1, -200, 70000, 5000000000, 0.1, "abc", true, {a = 1}})';
    expect(await redis.callBuffer('eval', packed, 0)).toEqual(
      Buffer.from(
        '9801d1ff38ce00011170cf000000012a05f200cb3fb999999999999aa3616263c381a16101',
        'hex',
      ),
    );
    const twice = 'return cjson.encode(cmsgpack.unpack(cmsgpack.pack(cjson.decode(ARGV[1]))))';
    // An empty list becomes an empty table, which is encoded as an object.
    const value = '{"list":[1,-2.5,"ü\\u0001",true,[],{"deep":{}}]}';
    expect(await redis.eval(twice, 0, value)).toBe(value.replace('[]', '{}'));
  });
});

test('an invalid or unknown script is rejected before it runs', async () => {
  await withRedis(async ({ redis }) => {
    await expect(redis.eval('x y', 0)).rejects.toThrow(/^ERR Error compiling script/);
    await expect(redis.evalsha('0'.repeat(40), 0)).rejects.toThrow(/^NOSCRIPT/);
    const sha = (await redis.script('LOAD', 'return ARGV[1]')) as string;
    expect(await redis.evalsha(sha, 0, 'again')).toBe('again');
    expect(await redis.script('EXISTS', sha, '0'.repeat(40))).toEqual([1, 0]);
  });
});
