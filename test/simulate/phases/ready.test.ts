/** Faults and the duration count from when all programs are ready. */
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openAsWritten, type Subject } from '../../../sim/load/run/index.ts';
import { joinParts, runScenario } from '../../../sim/trace/index.ts';
import { cli } from '../../cli/harness.ts';
import { failureOf, project, server } from './project.ts';
import { slow } from '../../helpers/slow.ts';

const file = project();
const few = { seed: 1, runs: 2, time: '60s', duration: '1s', faults: [] } as const;
const slowServer = file('slow.mjs', server(12_000));
const clock = file(
  'clock.mjs',
  `import { observe } from 'schism/observe';
  observe({ startedAt: Date.now() - Date.UTC(2026, 0, 1) });
  setInterval(() => {}, 60_000);`,
);

test.each([
  ['listens', slowServer, undefined, 12_000],
  ['listens on its port', slowServer, { port: 3000 }, 12_000],
  ['has exited', file('job.mjs', 'setTimeout(() => {}, 700);'), 'exit', 700],
  [
    'passes its health check',
    file('warm.mjs', server(0, '() => (performance.now() < 3000 ? 503 : 200)')),
    { url: 'http://localhost:3000/health' },
    3000,
  ],
  ['has started, if it never listens', clock, undefined, 0],
] as const)('a program starts when the one before it %s', async (_, run, ready, atMs) => {
  const { covered } = await simulate({
    ...few,
    programs: { first: { run, ...(ready && { ready }) }, second: { run: clock, after: ['first'] } },
    eventually: {
      started: ({ second }) => {
        const lateMs = Number(second[0]?.['startedAt']) - atMs;
        return lateMs >= 0 && lateMs <= (typeof ready === 'object' && 'url' in ready ? 1000 : 0);
      },
    },
  });
  // A job runs once, before all runs.
  expect(covered.virtualMs).toBeGreaterThanOrEqual(2 * ((ready === 'exit' ? 0 : atMs) + 1000));
});

test('the times of a scenario file count from readiness', async () => {
  const path = file(
    'late.yaml',
    'programs: { api: { run: ./slow.mjs, ready: { port: 3000 } } }\n' +
      'duration: 2s\nseed: 1\nfaults: [{ at: 1s, crash: api }]',
  );
  const { code, out } = await cli(['run', path, '--no-trace', '--no-html', '--verbose']);
  expect(out).toMatch(/13[., ]?000.*crash/);
  expect(code).toBe(0);
});

slow.each([
  [
    { run: slowServer, ready: { port: 80 } },
    'api never becomes ready: it does not listen on port 80, but on 3000',
  ],
  [
    { run: file('sick.mjs', server(0, '() => 500')), ready: { url: 'http://localhost:3000/up' } },
    'GET http://localhost:3000/up: status 500',
  ],
  [
    {
      run: file('broken.mjs', "console.log('no DATABASE_URL'); process.exit(4);"),
      restart: '9s',
      after: [],
    },
    'it exited with code 4. It last printed: no DATABASE_URL',
  ],
])('a program that never becomes ready is inconclusive, with the cause', async (api, cause) => {
  const message = await failureOf(simulate({ ...few, programs: { api } }));
  expect(message).toMatch(/^inconclusive: api /);
  expect(message).toContain(cause);
});

test('mistakes in the order are reported together', async () => {
  const programs = {
    api: { run: slowServer, after: ['job', 'postgress'] },
    job: { run: slowServer, after: ['api'], ready: 'exit' },
  } as const;
  const message = await failureOf(simulate({ programs, clients: 2, faults: { kill: ['job'] } }));
  expect(message).toContain('programs.api.after.1: there is no program "postgress"');
  expect(message).toContain('programs.job.after.0: job would wait for itself');
  expect(message).toContain('clients: the clients have nothing to run');
  expect(message).toContain('"job" is a client or a job');
});

slow('a server that would miss all faults is waited for, even without `ready`', async () => {
  const api = file('late.mjs', server(2000, '(_, observe) => (observe({ asked: true }), 200)'));
  const load = file(
    'load.mjs',
    `import { connect } from 'node:net';
    const ask = () => connect(3000, 'api').on('error', () => setTimeout(ask, 300));
    ask().end();
    setTimeout(() => connect(3000, 'api').end('GET / HTTP/1.0\\r\\n\\r\\n').resume(), 2500);`,
  );
  const message = await failureOf(
    simulate({
      ...few,
      programs: { api: { run: api }, load: { run: load } },
      always: { 'it is never asked': ({ api }) => !api.some((one) => 'asked' in one) },
    }),
  );
  expect(message).toMatch(/2000 ms +All programs are ready/);
});

describe('a scenario file whose server listens after its duration', () => {
  file('crashing.mjs', server(4000, '() => { throw new Error("every request") }'));
  file('fine.mjs', server(4000));
  file(
    'caller.mjs',
    `import { connect } from 'node:net';
    const ask = () => connect(3000, 'api').on('error', () => {})
      .on('close', () => setTimeout(ask, 300)).end('GET / HTTP/1.0\\r\\n\\r\\n').resume();
    ask();`,
  );
  const scenario = (api: string, faults: string) =>
    `programs: { api: { run: ./${api}.mjs }, caller: { run: ./caller.mjs } }
duration: 2s\nseed: 1\n${faults}`;

  slow.each([
    ['crashing', 'faults: [pause]', 1, 'no-uncaught-error'],
    ['crashing', '', 1, 'no-uncaught-error'],
    ['fine', '', 0, ''],
  ])('%s, with "%s", exits with %d everywhere', async (api, faults, exit, text) => {
    const path = file('early.yaml', scenario(api, faults));
    const [out, runs] = [
      ['--out', `${dirname(path)}/`],
      ['--runs', '4', '--jobs', '1'],
    ];
    const noFiles = ['--no-trace', '--no-html'];
    for (const args of [
      ['search', ...runs, ...out],
      ['run', ...noFiles],
      ['run', ...runs, ...noFiles],
    ]) {
      const result = await cli([...args, path]);
      expect([args, result.code]).toEqual([args, exit]);
      expect(result.out).toContain(text);
    }
  });

  slow('the times of a timeline do not move, so a run that misses it is inconclusive', async () => {
    const path = file('timed.yaml', scenario('crashing', 'faults: [{ at: 1s, crash: caller }]'));
    const { code, out } = await cli(['run', path, '--no-trace', '--no-html']);
    expect([code, out]).toEqual([3, expect.stringContaining('give it ready: { port: 3000 }')]);
  });

  slow('its trace replays, and so does one that was recorded without waiting', async () => {
    const text = scenario('crashing', '');
    const path = file('traced.yaml', text);
    const trace = `${path}.msgpack`;
    expect((await cli(['run', path, '--out', trace, '--no-html'])).code).toBe(1);
    expect((await cli(['replay', trace])).out).toContain('the same run');

    const { open } = (await openAsWritten(text, path, catalogue)) as { open: Subject };
    const about = { engine: '0.1.0', file: open.file, text: open.text, mutants: [] };
    const parts: Uint8Array[] = [];
    runScenario(open.prepare('1'), { record: { about, sink: (part) => void parts.push(part) } });
    writeFileSync(trace, joinParts(parts));
    expect((await cli(['replay', trace])).out).toContain('the same run');
  });
});
