/** `setup` runs once, and every run starts from its result. */
import { expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { redis } from '../../../sim/programs/stand-ins/index.ts';
import { cli } from '../../cli/harness.ts';
import { failureOf, project } from './project.ts';
import { slow } from '../../helpers/slow.ts';

const file = project();
const few = { seed: 1, runs: 2, time: '60s', duration: '1s', faults: [] } as const;
const seed = file(
  'seed.mjs',
  `import { writeFileSync } from 'node:fs';
  import { connect } from 'node:net';
  await new Promise((resolve) => setTimeout(resolve, 20_000));
  writeFileSync('seeded.txt', String(Date.now()));
  connect(6379, process.env.CACHE).end('SET token ' + Math.random() + '\\r\\n').resume();`,
);
const api = {
  run: file(
    'api.mjs',
    `import { readFileSync } from 'node:fs';
    import { observe } from 'schism/observe';
    observe({ ageMs: Date.now() - Number(readFileSync('seeded.txt', 'utf8')) });`,
  ),
  env: { CACHE: 'cache' },
};

test.each([{ save: '' }, { save: '60 1' }, { append_only: 'always' }] as const)(
  'runs start with its files, its clock and its data in a Redis with %j',
  async (options) => {
    const tokens: unknown[] = [];
    const { covered } = await simulate({
      ...few,
      programs: { cache: { run: redis(options) }, api },
      setup: seed,
      always: { 'time goes on': ({ api }) => Number(api[0]?.['ageMs']) >= 0 },
      finally: async ({ cache }) => void tokens.push(await cache.get('token')),
    });
    expect(tokens).toEqual([expect.stringMatching(/^0\./), tokens[0]]);
    expect(covered.virtualMs).toBe(2 * 6000);
  },
);

slow('a Redis without persistence loses the data of the setup in a crash', async () => {
  const message = await failureOf(
    simulate({
      ...few,
      programs: { cache: { run: redis({ save: '' }) }, api },
      setup: seed,
      faults: { crash: ['cache'] },
      strategy: 'timelines',
      finally: async ({ cache }) => (await cache.exists('token')) === 1 || 'the token is gone',
    }),
  );
  expect(message).toContain('the token is gone');
});

slow('a setup that calls a service gets it started, and keeps its disk', async () => {
  const counter = file(
    'counter.mjs',
    `import { appendFileSync, readFileSync } from 'node:fs';
    import { createServer } from 'node:http';
    import { observe } from 'schism/observe';
    observe({ users: readFileSync('users', { encoding: 'utf8', flag: 'a+' }) });
    createServer(({ url }, response) => response.end(appendFileSync('users', url))).listen(80);`,
  );
  await simulate({
    ...few,
    programs: { api: { run: counter } },
    setup: file('sign-up.mjs', "await fetch('http://api/ada');"),
    always: { 'ada exists': ({ api }) => api[0]?.['users'] === '/ada' },
  });
});

test('a setup that fails is inconclusive, with its error', async () => {
  const setup = file('broken.mjs', "throw new Error('migration 7 failed');");
  expect(await failureOf(simulate({ ...few, programs: { api }, setup }))).toContain(
    'inconclusive: setup does not succeed: it exited with code 1: Error: migration 7 failed',
  );
});

slow('a saved scenario repeats a setup command from another folder', async () => {
  file('package.json', '{ "scripts": { "seed": "node seed.mjs" } }');
  const path = file(
    'seeded.yaml',
    `programs: { cache: { run: redis }, api: { run: ./api.mjs, env: { CACHE: cache } } }
setup: npm run seed
always: ./rules.mjs
duration: 1s`,
  );
  file('rules.mjs', "export const unseeded = ({ api }) => !('ageMs' in api[0]);");
  const out = path.replace('seeded.yaml', 'kept/');
  const found = await cli(['search', path, '--runs', '1', '--seed', '1', '--out', out]);
  expect(found.code).toBe(1);
  const again = await cli(['run', `${out}seeded-1.yaml`, '--no-trace', '--no-html']);
  expect(again.out).toContain('always/unseeded');
  expect(again.code).toBe(1);
});
