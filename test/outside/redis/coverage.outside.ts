/** Every command and setting of the real Redis is implemented, or reported as not simulated. */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { DOOR } from '../../../sim/programs/node/door.ts';
import { withRedis } from '../../programs/stand-ins/redis/with-redis.ts';
import { Line } from './play.ts';
import { isInstalled, startRealRedis } from './real-redis.ts';

if (!isInstalled) console.warn('No redis-server here: apt-get install redis-server. Not compared.');

describe.skipIf(!isInstalled)('compared with the real Redis', () => {
  let commands: string[] = [];
  let settings: string[] = [];
  let reports: unknown[] = [];

  beforeAll(async () => {
    const real = await startRealRedis();
    const line = await Line.open(real.port);
    commands = JSON.parse(await line.ask(['COMMAND', 'LIST'])) as string[];
    settings = JSON.parse(await line.ask(['CONFIG', 'GET', '*'])) as string[];
    line.close();
    await real.stop();
    vi.stubGlobal(DOOR, { observe: (view: object) => reports.push(view) });
  });
  afterAll(() => void vi.unstubAllGlobals());

  /** The reply on a new connection, and whether it would end a simulation as inconclusive. */
  async function ask(port: number, words: string[], ms?: number): Promise<[string, boolean]> {
    const line = await Line.open(port);
    reports = [];
    line.send(words);
    const reply = await line.next(ms);
    line.close();
    return [reply, reports.length > 0];
  }

  test('no command or subcommand is unknown', async () => {
    expect(commands.length).toBeGreaterThan(300);
    await withRedis(async ({ port }) => {
      for (const name of commands) {
        // A surplus of arguments keeps most commands from doing anything. Some never reply.
        const [reply] = await ask(port, [...name.split('|'), 'x', 'x', 'x'], 200);
        expect.soft(reply, name).not.toMatch(/unknown (?:command|subcommand '(?!x'))/);
      }
    });
  });

  test('a setting is reported, or has its real default and keeps what is set', async () => {
    const ofThisTest = ['dir', 'port'];
    const working: string[] = [];
    await withRedis(async ({ port }) => {
      for (let index = 0; index < settings.length; index += 2) {
        const [name = '', value = ''] = settings.slice(index);
        const [shown, isMissing] = await ask(port, ['CONFIG', 'GET', name]);
        if (!isMissing && !ofThisTest.includes(name)) {
          expect.soft(shown).toBe(JSON.stringify([name, value]));
        }
        if (name === 'requirepass' || name === 'save') continue;
        const [reply, isReported] = await ask(port, ['CONFIG', 'SET', name, '7']);
        if (reply !== '"OK"') {
          expect.soft(isReported || /immutable|protected/.test(reply), name).toBe(true);
        } else {
          working.push(name);
          expect((await ask(port, ['CONFIG', 'GET', name]))[0]).toBe(JSON.stringify([name, '7']));
          await ask(port, ['CONFIG', 'SET', name, value]);
        }
      }
    });
    // Each of these has a script in redis-plays.txt.
    expect(new Set(working.map((name) => name.replace('slave', 'replica')))).toEqual(
      new Set([
        'min-replicas-max-lag',
        'min-replicas-to-write',
        'repl-ping-replica-period',
        'repl-timeout',
        'replica-priority',
        'timeout',
      ]),
    );
  });
});
