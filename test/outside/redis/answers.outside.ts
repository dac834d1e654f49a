/** The stand-in and the real Redis give the same replies to the same commands. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { start } from '../../../sim/programs/stand-ins/redis/start.ts';
import { expectGolden } from '../../helpers/golden.ts';
import { converse } from '../../programs/stand-ins/redis/ask.ts';
import { differences } from '../../programs/stand-ins/redis/differences.ts';
import {
  families,
  format,
  recordName,
  type Answered,
} from '../../programs/stand-ins/redis/record.ts';
import { isInstalled, startRealRedis } from './real-redis.ts';

if (!isInstalled) console.warn('No redis-server here: apt-get install redis-server. Not compared.');

describe.skipIf(!isInstalled)('compared with the real Redis', () => {
  const standIn = start({ port: 0, save: '' });
  const stopping: (() => unknown)[] = [() => standIn.close()];
  const recorded: string[] = [];
  let ports: readonly number[];

  beforeAll(async () => {
    if (!standIn.listening) await once(standIn, 'listening');
    const real = await startRealRedis();
    stopping.push(real.stop);
    ports = [(standIn.address() as AddressInfo).port, real.port];
  });
  afterAll(async () => {
    for (const stop of stopping) await stop();
  });

  test.each([...families])('%s', async (family, lines) => {
    const clients = ports.map((port) => new Redis(port));
    const [ours = [], real = []] = await Promise.all(
      clients.map((client) => converse(client, lines)),
    );
    for (const client of clients) client.disconnect();
    recorded.push(format(family, real));
    const isTheSame = ([line]: Answered) => !Object.hasOwn(differences, line);
    expect(ours.filter(isTheSame)).toEqual(real.filter(isTheSame));
    for (const [index, [line, answer]] of ours.entries()) {
      if (Object.hasOwn(differences, line)) expect(answer, line).not.toBe(real[index]?.[1]);
    }
  });

  test('the real replies match the recording that other tests use', () => {
    expectGolden(recordName, recorded.join(''));
  });
});
