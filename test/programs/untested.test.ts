/** A check that judged nothing is untested. If the user asked for it, the test is inconclusive. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { runMatchers } from '../../sim/frontends/property/run-matchers.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const files = {
  'cache.mjs': `import net from 'node:net';
    const serve = (socket) => socket.on('data', () => socket.write('x')).on('error', () => {});
    net.createServer(serve).listen(1);`,
  'api.mjs': `import http from 'node:http';
    import net from 'node:net';
    const server = http.createServer((request, response) => {
      response.setHeader('connection', 'close');
      if (request.url === '/health') return response.end();
      if (request.url === '/slow') return setTimeout(() => response.end(), 2000);
      net.connect(1, 'cache').on('error', () => {}).once('data', () => response.end()).end('x');
    }).listen(80);
    process.on('SIGTERM', () => server.close(() => process.exit(0)));`,
  'client.mjs': `export default async () => void (await (await fetch('http://api/')).text());`,
  'slow.mjs': `export default async () => void (await (await fetch('http://api/slow')).text());`,
  'mixed.mjs': `export default async ({ id }) =>
    void (await (await fetch('http://api/' + (id.endsWith('1') ? 'health' : ''))).text());`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

const all = ['no-exit', 'recovery', 'no-hang', 'graceful-shutdown'];
const gone = { faults: [{ at: '2s', crash: 'cache' }] };
/** The service never answers a request that its cache has refused. */
const hanging = { skip: ['service/no-hang', 'service/recovery'] };
const paused = { faults: [{ at: '2s', pause: 'cache', for: '1s' }] };
const stopped = { faults: [{ at: '3s', stop: 'api', for: '12s' }] };

async function run(rest: object, flags: string[] = []) {
  const file = join(folder, 'test.yaml');
  const programs = { cache: { run: './cache.mjs' }, api: { run: './api.mjs' } };
  const scenario = { name: 'a service', programs, client: './client.mjs', clients: 1 };
  writeFileSync(file, JSON.stringify({ ...scenario, duration: '20s', seed: 1, ...rest }));
  const { code, out } = await cli(['run', file, '--no-trace', ...flags]);
  const outcomeOf = (id: string) => new RegExp(`(holds|untested|violated) +${id} `).exec(out)?.[1];
  return { code, out, outcomeOf };
}

slow.each([
  ['service/recovery', 'untested', 3, { checks: ['recovery'], ...gone }],
  ['service/recovery', 'untested', 3, { checks: all, ...gone }],
  ['service/recovery', 'untested', 3, { checks: ['recovery'] }],
  ['service/recovery', 'untested', 0, { checks: all }],
  ['service/recovery', 'untested', 0, { checks: all, ...gone, client: './mixed.mjs', clients: 2 }],
  ['service/recovery', 'holds', 0, { checks: ['recovery'], ...paused }],
  [
    'service/no-hang',
    'untested',
    3,
    { checks: ['no-hang'], client: undefined, clients: undefined },
  ],
  ['service/no-hang', 'holds', 0, { checks: ['no-hang'] }],
  ['service/graceful-shutdown', 'untested', 3, { checks: ['graceful-shutdown'] }],
  ['service/graceful-shutdown', 'untested', 0, { checks: all, ...paused }],
  ['service/graceful-shutdown', 'holds', 0, { checks: all, ...stopped, client: './slow.mjs' }],
  ['programs/stops-in-time', 'untested', 0, {}],
  ['programs/stops-in-time', 'untested', 3, { expect: { 'programs/stops-in-time': 'holds' } }],
  ['programs/stops-in-time', 'holds', 0, { ...stopped, client: './slow.mjs' }],
  [
    'programs/stops-in-time',
    'holds',
    0,
    { faults: [{ at: '3s', stop: 'cache', for: '12s' }], ...hanging },
  ],
  ['programs/comes-back', 'untested', 0, {}],
  ['programs/no-misuse', 'untested', 0, {}],
])('%s is reported as "%s" with exit code %i (%#)', async (id, outcome, code, rest) => {
  const ran = await run(rest, ['-v']);
  expect([ran.outcomeOf(id), ran.code]).toEqual([outcome, code]);
});

slow('the summary has untested checks, and requests that hang', async () => {
  const mixed = { checks: all, ...gone, client: './mixed.mjs', clients: 2 };
  const { out } = await run(mixed, ['--runs', '2', '--jobs', '1']);
  expect(out).toMatch(/200 × 9\d %, no answer × \d %/);
  expect(out).toMatch(/untested: .*service\/recovery/);
});

test('a history without a success is unknown', async () => {
  const file = join(folder, 'history.edn');
  const line = (type: string) => `{:process 0, :type :${type}, :f :write, :value 1}\n`;
  const codeOf = async (end: string) => {
    writeFileSync(file, line('invoke') + line(end));
    return (await cli(['check', file, '--model', 'register'])).code;
  };
  expect([await codeOf('fail'), await codeOf('info'), await codeOf('ok')]).toEqual([3, 3, 0]);
});

slow('a rule is untested if no program shows what it reads', async () => {
  writeFileSync(join(folder, 'rules.mjs'), 'export const few = ({ api }) => !(api[0]?.open > 9);');
  const { code, outcomeOf } = await run({ always: './rules.mjs', duration: '1s' });
  expect([outcomeOf('always/few'), code]).toEqual(['untested', 3]);
});

test('toHold passes with a warning for an invariant that was not tested', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const ended = { violation: null, verdicts: [{ id: 'a/b', outcome: 'unknown' }] };
  expect(runMatchers.toHold(ended).pass).toBe(true);
  expect(runMatchers.toHold(ended, 'a/b').pass).toBe(true);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/a\/b .* did not test/)]]);
  warn.mockRestore();
});

slow('many runs that never test a named invariant are inconclusive', async () => {
  const named = { expect: { 'programs/stops-in-time': 'holds' }, duration: '1s' };
  const { code, out } = await run(named, ['--runs', '2', '--jobs', '1']);
  expect(out).toContain('no run tested programs/stops-in-time');
  expect(code).toBe(3);
});
