/** `finally` checks the end state of each run, in the test. */
import { expect } from 'vitest';
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { redis } from '../../../sim/programs/stand-ins/index.ts';
import { cli } from '../../cli/harness.ts';
import { failureOf, project } from './project.ts';
import { slow } from '../../helpers/slow.ts';
import { savedFiles } from '../../helpers/saved-files.ts';

const file = project();
const few = { seed: 1, runs: 2, time: '60s', duration: '2s' } as const;

/** Stores each path in a Redis list, `delayMs` after it has confirmed it; -1: before. */
const store = (delayMs: number) => ({
  run: file(
    `store${delayMs}.mjs`,
    `import { createServer } from 'node:http';
    import { connect } from 'node:net';
    const save = (url, done) =>
      connect(6379, 'cache').on('data', done).on('error', () => {})
        .end('RPUSH paths ' + url + '\\r\\n');
    createServer(({ url }, response) => {
      if (${delayMs} < 0) return save(url, () => response.end());
      response.end();
      setTimeout(() => save(url, () => {}), ${delayMs});
    }).listen(80);`,
  ),
});
const cache = { run: redis() };
const client = file(
  'client.mjs',
  `export default async ({ note, id }) => {
    const path = '/' + id + '-' + Date.now();
    if ((await fetch('http://api' + path)).ok) note('stored', path);
  };`,
);

const keepsAll = (delayMs: number, more: object) =>
  simulate({
    ...few,
    programs: { cache, api: store(delayMs) },
    client,
    async finally({ cache, noted }) {
      await new Promise((resolve) => setTimeout(resolve, 1));
      expect(await cache.lrange('paths', 0, -1)).toEqual(expect.arrayContaining(noted('stored')));
    },
    ...more,
  });

slow('a confirmed write that a crash loses is found, shrunk and replayed', async () => {
  const message = await failureOf(keepsAll(200, { runs: 20, faults: { kill: ['api'] } }));
  expect(message).toContain('finally/passes');
  expect(message).toMatch(/finally fails at .*finally\.test\.ts:\d+/);
  expect(message.match(/api is killed/g)).toHaveLength(1);
  const { trace, scenario } = savedFiles(message);
  expect(await cli(['replay', trace])).toMatchObject({ code: 3 });
  expect(await cli(['run', scenario, '--no-trace', '--no-html'])).toMatchObject({ code: 3 });
  const seed = Number(/SCHISM_SEED=(\d+)/.exec(message)?.[1]);
  const again = await failureOf(keepsAll(200, { seed, runs: 1, faults: { kill: ['api'] } }));
  expect(again.split('\n')[0]).toBe(message.split('\n')[0]);
});

slow('a service that stores before it confirms passes', async () => {
  expect(await keepsAll(-1, { runs: 5, faults: { kill: ['api'] } })).toMatchObject({ runs: 5 });
});

slow('work that ends a minute after the last request is not a violation', async () => {
  expect(await keepsAll(60_000, { faults: [] })).toMatchObject({ runs: 2 });
});

type Check = NonNullable<SimulateOptions<'cache' | 'api'>['finally']>;

slow.each<[string, Check]>([
  [
    'finally failed: its argument has no postgres, only cache, noted',
    (tools) => Reflect.get(tools, 'postgres'),
  ],
  ['finally failed: cache: WRONGTYPE', ({ cache }) => cache.get('paths')],
  ["inconclusive: finally reads noted('stord')", ({ noted }) => noted('stord')],
  ['finally returned false', () => false],
  ['inconclusive: finally returned a number', () => 2],
])('it does not pass: %s', async (text, check) => {
  const programs = { cache, api: store(-1) };
  const options = { ...few, duration: '1ms', faults: [], programs, client, finally: check };
  expect(await failureOf(simulate(options))).toContain(text);
});

slow.each<[string, Check]>([
  ['the result of a matcher', () => expect(1).toEqual(1)],
  ['a list of such results', () => [1, 2].map((one) => expect(one).toBeLessThan(3))],
  ['a stand-in', ({ cache }) => cache],
  ['its argument', (tools) => tools],
  ['a count of no problems', () => 0],
  ['a BigInt', () => 1n],
])('it may return %s', async (_, check) => {
  const programs = { cache, api: store(-1) };
  const options = { ...few, duration: '1ms', faults: [], programs, client, finally: check };
  await expect(simulate(options)).resolves.toMatchObject({ runs: 2 });
});
