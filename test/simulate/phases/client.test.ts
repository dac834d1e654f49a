/** `client` is the workload that a test defines. */
import { basename } from 'node:path';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { clientFile } from '../../../sim/programs/cluster/index.ts';
import { cli } from '../../cli/harness.ts';
import { failureOf, project, server } from './project.ts';
import { slow } from '../../helpers/slow.ts';
import { savedFiles } from '../../helpers/saved-files.ts';

const file = project();
const few = { seed: 1, runs: 3, time: '60s', duration: '3s' } as const;
const api = { run: file('api.mjs', server(5000, "({ url }) => (url === '/a' ? 201 : 409)")) };

slow('requests may fail during faults, and a pass counts them by status', async () => {
  const { covered } = await simulate({
    ...few,
    programs: { api },
    faults: ['kill'],
    clients: 3,
    async client({ pick }) {
      const { format } = await import('node:util');
      await fetch(format('http://api:3000/%s', pick('a', 'b')));
    },
  });
  expect(Object.keys(covered.requests ?? {}).toSorted()).toEqual(['201', '409', 'no answer']);
});

slow.each([
  ['http://api:3000/b', '409 × 100 %'],
  ['http://api:80/a', 'ECONNREFUSED'],
])('without a successful request to %s the test is inconclusive', async (url, clue) => {
  const client = file(`${basename(url)}.mjs`, `export default () => fetch('${url}');`);
  const message = await failureOf(simulate({ ...few, faults: [], programs: { api }, client }));
  expect(message).toContain('inconclusive: no client request succeeded');
  expect(message).toContain(clue);
});

slow('what a client throws is a violation that shrinks and replays', async () => {
  const counter = server(5000, '(() => { let n = 0; return () => (n++ ? 200 : 201); })()');
  const message = await failureOf(
    simulate({
      ...few,
      runs: 20,
      programs: { api: { run: file('counter.mjs', counter) } },
      faults: ['kill'],
      clients: 1,
      async client() {
        const { status } = await fetch('http://api:3000/');
        if (status === 201 && performance.now() > 400) throw new Error('created twice');
      },
      duration: '12s',
    }),
  );
  expect(message).toContain('created twice');
  const { trace, scenario } = savedFiles(message);
  expect(await cli(['replay', trace])).toMatchObject({ code: 0 });
  expect((await cli(['run', scenario, '--no-trace', '--no-html'])).out).toContain('created twice');
});

test('each variable or import of the test that a client uses is reported by name', async () => {
  const url = 'http://api:3000/';
  const client = async () => expect(await fetch(basename(url))).toBeDefined();
  const message = await failureOf(simulate({ programs: { api }, client }));
  expect(message).toContain('the options of simulate have 3 problems');
  for (const name of ['url', 'basename', 'expect']) {
    expect(message).toContain(`client: it uses ${name} of the test`);
  }
});

test('a module without a function is a mistake', async () => {
  const client = file('empty.mjs', 'export const a = 1;');
  const message = await failureOf(simulate({ ...few, programs: { api }, client }));
  expect(message).toContain('empty.mjs: expected a function as its default export');
});

test.each([
  'async client({ note }) { cov_1x2().f[0]++; cov_1x2().b[3][1]++; note(await 1); }',
  'client({ note }) { return __awaiter(this, void 0, void 0, function* () { note(yield 1); }); }',
  'client({ note }) { return _async_to_generator(function* () { note(yield 1); })(); }',
  'async({note})=>{const one=__name(()=>1,"one");note(one())}',
  "async ({ note }) => note(_interopRequireWildcard(require('node:path')).default.sep.length)",
])('a transformed function still runs: %s', async (source) => {
  const path = await clientFile(source, import.meta.dirname);
  const noted: unknown[] = [];
  const client = createRequire(import.meta.url)(String(path)) as (tools: object) => unknown;
  await client({ note: (value: unknown) => noted.push(value) });
  expect(noted).toEqual([1]);
});
