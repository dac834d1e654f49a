/** The real clock changes no result, unless it is a limit. Then the result says so. */
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { search, simulate } from 'schism';
import { reportingTo, schedules, subject } from 'schism/property';
import { afterEach, expect, test, vi } from 'vitest';
import { runnerTimeout } from '../../sim/frontends/simulate/runner-timeout.ts';
import { timeLimitOf } from '../../sim/frontends/simulate/time-limit.ts';
import { failureOf, saveFound, search as searchTarget } from '../../sim/pipeline/index.ts';
import { Session } from '../../sim/search/shrink/session.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;
function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const buggy = { ...raft, mutants: ['vote-not-persisted'] };
const [right, wrong] = [
  file('right.yaml', JSON.stringify(raft)),
  file('wrong.yaml', JSON.stringify(buggy)),
];
const counter = file(
  'counter.cjs',
  `let last = Date.now();
  setInterval(() => require('schism/observe').observe({ gap: -last + (last = Date.now()) }), 100);`,
);
const programs = { programs: { app: { run: counter } }, faults: ['pause'], seed: 1 } as const;
const echo = file(
  'echo.cjs',
  `require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body: { type, msg_id } } = JSON.parse(line);
    const body = { type: type + '_ok', in_reply_to: msg_id, ...(type === 'echo' && { echo: 1 }) };
    console.log(JSON.stringify({ src: dest, dest: src, body }));
  });`,
);

const here = process.cwd();
afterEach(() => {
  vi.restoreAllMocks();
  process.chdir(here);
});

/** Lets the clock of this thread run faster, or jump. Returns the warnings from now on. */
function setClock(shown: (passedMs: number) => number): () => string {
  vi.restoreAllMocks();
  const real = performance.now.bind(performance);
  const since = real();
  vi.spyOn(performance, 'now').mockImplementation(() => since + shown(real() - since));
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  return () => warn.mock.calls.join('\n');
}

const said = (call: Promise<unknown>) => call.then((result) => JSON.stringify(result), String);
async function command(...args: string[]): Promise<string> {
  const result = await cli([...args, '--json'], { clock: () => performance.now() });
  return `exit ${result.code} ${result.out}`;
}
const flags = ['--seed', '1', '--out', out];
const punctual = ({ app }: Record<'app', readonly Record<string, unknown>[]>) =>
  app.every(({ gap = 0 }) => Number(gap) < 500);

async function tried(): Promise<string> {
  process.chdir(mkdtempSync(join(folder, 'try-')));
  writeFileSync('package.json', '{ "name": "app" }');
  const server = "require('http').createServer((_, reply) => reply.end('ok')).listen(80);";
  writeFileSync('server.js', server);
  return withoutFiles(await command(...'try /a --seed 1 --runs 6 --time 1h'.split(' ')));
}

/** The second failure of a seed gets other file names. */
const withoutFiles = (text: string) => text.replaceAll(/out\/[\w.-]+/g, '');

const entryPoints: [string, RegExp, () => Promise<string>][] = [
  ['simulate', /"runs":\d{3},/, () => said(simulate(programs))],
  [
    'simulate with a failure',
    /Shrunk [^;\n]*\.\n/,
    async () => withoutFiles(await said(simulate({ ...programs, always: { punctual } }))),
  ],
  ['search()', /Shrunk [^;\n]*\.\n/, () => said(search(wrong, { seed: 1, out }))],
  ['search', /^exit 1 .*"minimal":true/, () => command('search', wrong, ...flags)],
  ['try', /^exit [01] .*"runs":[1-9]/, tried],
  ['run --runs', /^exit 0/, () => command('run', right, '--runs', '3', '--seed', '1')],
  [
    'shrink',
    /"minimal"/,
    () => command('shrink', join(here, 'traces/raft/vote-not-persisted.msgpack'), '--out', out),
  ],
  [
    'maelstrom test',
    /^exit 1/,
    () => command(...'maelstrom test -w echo --time-limit 2 --bin'.split(' '), echo, ...flags),
  ],
  [
    'a property',
    /Shrunk [^;\n]*\.\n/,
    () => {
      const safe = fc.asyncProperty(schedules(subject(buggy)), async (run) => run.holds());
      return said(fc.assert(safe, { seed: 1, numRuns: 1000, reporter: reportingTo(out) }));
    },
  ],
];

slow.each(entryPoints)(
  '%s has the same result with a clock that is ten times faster',
  async (_name, expected, call) => {
    process.chdir(folder);
    const results = [];
    for (const speed of [1, 10]) {
      const warnings = setClock((ms) => speed * ms);
      results.push(await call());
      expect(warnings()).not.toContain('time for only');
    }
    expect(results[0]).toMatch(expected);
    expect(results[1]).toBe(results[0]);
  },
  1_200_000,
);

/** A test whose machine stalls for `ms` in its third run. */
function stalled(ms: number, more: object = {}) {
  let runs = 0;
  const warnings = setClock(() => (runs < 3 ? 0 : ms));
  const given = { ...programs, faults: [], duration: '200ms', quiet: '1ms', runs: 8 };
  return { warnings, result: simulate({ ...given, finally: () => void runs++, ...more }) };
}

slow('a busy machine does all runs, until the timeout of the test is near', async () => {
  expect(await stalled(10_000).result).toMatchObject({ runs: 8 });
  const { result, warnings } = stalled(119_000);
  const { runs } = await result;
  expect(warnings()).toMatch(new RegExp(`only ${runs} of 8 runs; raise the timeout.*\\d{3}_000`));
  await expect(stalled(119_000, { requireAllRuns: true }).result).rejects.toThrow(
    /^inconclusive: there was time for only \d of 8 runs/,
  );
});

test('requireAllRuns applies to search() and to properties', async () => {
  const given = { seed: 1, runs: 1_000_000, time: '1ms', requireAllRuns: true, out };
  await expect(search(right, given)).rejects.toThrow(/of 1,000,000 runs; set time: /);
  const passed = fc.check(
    fc.property(fc.nat(), () => true),
    { seed: 1, numRuns: 5 },
  );
  const cut = { ...passed, interrupted: true, numRuns: 2 } as typeof passed;
  const reporter = reportingTo(out, { requireAllRuns: true });
  reporter(passed);
  expect(() => reporter(cut)).toThrow('inconclusive: there was time for only 2 of 5 runs');
});

test('the timeout comes from the runner', { timeout: 77_000 }, () => {
  expect(runnerTimeout({})).toMatchObject({ ms: 77_000, isAssumed: false });
  expect(runnerTimeout(runInNewContext('({})'))).toBeNull();
  const unknown = runnerTimeout(runInNewContext('({})', { it() {} }));
  expect(timeLimitOf(undefined, unknown, false)?.searchMs).toBeLessThan(4000);
  expect(timeLimitOf(undefined, unknown, true)).toBeNull();
});

slow('work ends a search, but not before a run of each shape', async () => {
  const target = { subject: subject(raft), seed: '1' };
  const least = await searchTarget(target, { runs: 500, work: 1 });
  expect(least.runs).toBe(36);
  expect((await searchTarget(target, { runs: 500, work: least.work + 1 })).runs).toBe(37);
});

slow('the trace that is saved before the shrink can be replayed and shrunk', async () => {
  const trace = `${out}early.msgpack`;
  const target = { subject: subject(buggy), seed: '1' };
  const { found } = await searchTarget(target, { runs: 1000 });
  if (found !== null) saveFound(failureOf(target.subject, found), { name: 'early', out });
  expect(await command('replay', trace)).toMatch(/^exit 0/);
  expect(await command('shrink', trace, '--out', out)).toContain('"minimal"');
});

slow('a failure is saved before it is shrunk, and stays if the shrinker crashes', async () => {
  const trace = `${out}crash.msgpack`;
  vi.spyOn(Session.prototype, 'tryEach').mockImplementation(() => {
    throw new Error(`saved: ${existsSync(trace)}`);
  });
  const result = await cli(['search', wrong, '--seed', '1', '--out', trace]);
  expect(result.code).toBe(1);
  expect(result.err).toMatch(/^Run \d+ violates raft\/.*crash\.msgpack$/m);
  expect(result.out).toContain('Not shrunk: the shrinker failed with Error: saved: true');
  expect(readFileSync(trace).length).toBeGreaterThan(0);
});

slow('--time also ends the shrink', async () => {
  const trace = `${out}late.msgpack`;
  const args = ['search', wrong, '--seed', '1', '--time', '1s', '--out', trace];
  const result = await cli(args, { clock: () => (existsSync(trace) ? 1000 : 0) });
  expect([result.code, result.out]).toEqual([
    1,
    expect.stringMatching(/stopped early[^]*Continue/),
  ]);
});
