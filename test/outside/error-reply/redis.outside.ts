/** Under `error-reply`, the stand-in answers as a real Redis that is full or busy. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { NEED_MEMORY } from '../../../sim/programs/stand-ins/redis/refusals.ts';
import { start } from '../../../sim/programs/stand-ins/redis/start.ts';
import { failRequests } from '../../programs/stand-ins/failing.ts';
import { isInstalled, startRealRedis } from '../redis/real-redis.ts';

const words = (lines: string): string[][] => lines.split('; ').map((line) => line.split(' '));
const script = (source: string): string[] => ['eval', source, '0'];

const BEFORE = words('set a 1; set b 1; multi; incr a');
const DURING = [
  ...words('exec; get a; incr a; del b; expire a 1000; publish news 1; watch a; unwatch'),
  ...words('multi; get a; incr a; exec; multi; incr a; discard'),
  script("return redis.call('get', 'a')"),
  script("return redis.call('incr', 'a')"),
  script("redis.pcall('incr', 'a'); return redis.pcall('incr', 'a')"),
  script("redis.call('del', 'none'); return redis.call('incr', 'a')"),
  ...words('multi; incr a'),
];
const AFTER = words('incr a; exec; mget a b');

async function answersTo(client: Redis, commands: readonly string[][]): Promise<unknown[]> {
  const answers: unknown[] = [];
  for (const [name = '', ...args] of commands)
    answers.push([name, ...args, await client.call(name, ...args).catch(String)]);
  return answers;
}

async function connect() {
  const standIn = start({ port: 0, save: '' });
  if (!standIn.listening) await once(standIn, 'listening');
  const { port, stop } = await startRealRedis();
  const clients = {
    ours: new Redis((standIn.address() as AddressInfo).port),
    real: new Redis(port),
    operator: new Redis(port),
    looping: new Redis(port),
  };
  onTestFinished(async () => {
    await clients.operator.script('KILL').catch(String);
    for (const client of Object.values(clients)) client.disconnect();
    standIn.close();
    await stop();
  });
  await Promise.all(Object.values(clients).map((one) => one.on('error', () => {}).ping()));
  return clients;
}

describe.skipIf(!isInstalled)('compared with the real Redis', () => {
  test.each(['OOM', 'BUSY'])('%s', async (error) => {
    const { ours, real, operator, looping } = await connect();
    const compare = async (commands: readonly string[][]) =>
      expect(await answersTo(ours, commands)).toEqual(await answersTo(real, commands));
    const probe = () => operator.set('probe', 1).catch(String);
    let isOn = false;
    failRequests((answer) => isOn && answer === error);
    await compare(BEFORE);

    isOn = true;
    await operator.config('SET', error === 'OOM' ? 'maxmemory' : 'lua-time-limit', '1');
    if (error === 'BUSY') void looping.eval('while true do end', 0).catch(String);
    await expect.poll(probe, { timeout: 30_000 }).toContain(error);
    await compare(DURING);

    isOn = false;
    await (error === 'OOM' ? operator.config('SET', 'maxmemory', '0') : operator.script('KILL'));
    await expect.poll(probe, { timeout: 30_000 }).toBe('OK');
    await compare(AFTER);
  });

  test('the same commands need memory', async () => {
    const { ours, real } = await connect();
    type Row = [name: string, arity: number, flags: string[]];
    const known = ((await ours.call('command')) as Row[]).map(([name]) => name);
    const denied = ((await real.call('command')) as Row[])
      .filter(([name, , flags]) => known.includes(name) && flags.includes('denyoom'))
      .map(([name]) => name);
    expect(NEED_MEMORY).toEqual(new Set(denied));
  });
});
