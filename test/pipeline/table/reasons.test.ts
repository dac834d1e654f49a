/** Every entry point gives the same verdict. test/outside/conformance.outside.ts has campaigns. */
import { readFileSync } from 'node:fs';
import { search, simulate } from 'schism';
import { expect, test } from 'vitest';
import { CODES } from '../../../sim/reasons/index.ts';
import { writeYaml } from '../../../sim/scenario/index.ts';
import { cli } from '../../cli/harness.ts';
import { brief, command, inFolder } from './results.ts';
import { budget, cases, file, folder, out, overflow, raft, RUNS } from './reason-cases.ts';
import { slow } from '../../helpers/slow.ts';
import { casesOf } from '../../reasons/advice/index.ts';
import { ofExecutables } from '../../reasons/examples/executables.ts';
import { examples } from '../../reasons/examples/index.ts';

const library = (call: Promise<unknown>) =>
  call.then(
    () => 'passed',
    (error) => (error.verdict === undefined ? error.message : brief(error.verdict)),
  );

slow.each(cases)('every entry point says: $expected', async ({ expected, options, path }) => {
  const given = { faults: [], ...options, seed: 1, runs: RUNS, time: '100s' };
  const one = brief(await command(['run', path, '--seed', '1', '--no-html', '--out', out]));
  const many = brief(await command(['run', path, ...budget]));
  const verdicts = {
    search: brief(await command(['search', path, ...budget, '--out', out])),
    'search()': await library(search(path, { seed: 1, runs: RUNS, out })),
    // These two also say that a run by itself decided too little.
    run: one.replace(' invariants-untested', ''),
    'run --runs': many.replace(' runs-undecided', ''),
    ...(options && { simulate: await inFolder(folder, () => library(simulate(given as never))) }),
  };
  // These only follow from the expected reason.
  const consequences = /(?<!^inconclusive) (?:nothing-decided|fault-hit-nothing)/g;
  for (const [entry, verdict] of Object.entries(verdicts))
    expect.soft(verdict.replace(consequences, ''), entry).toBe(expected);
});

test('an expected violation that is missing fails only a single run', async () => {
  const path = file('missing.yaml', writeYaml({ name: 'a', ...raft, expect: 'violates' }));
  const verdicts = [
    brief(await command(['search', path, ...budget, '--out', out])),
    brief(await command(['run', path, ...budget])),
    await library(search(path, { seed: 1, runs: RUNS, out })),
  ];
  expect(new Set(verdicts)).toEqual(new Set(['inconclusive expected-violation-missing']));
  expect(brief(await command(['run', path, '--seed', '1', '--no-trace']))).toBe(
    'failed expected-violation-missing',
  );
});

test.each([
  ['passed', 'reply({ echo: body.echo })'],
  ['failed maelstrom/echo', "reply({ echo: 'other' })"],
  ['inconclusive workload-undecided', ''],
  ['inconclusive limit', overflow],
])('maelstrom test says: %s', async (expected, answer) => {
  const node = `const fs = require('node:fs');
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = (more) => console.log(JSON.stringify({ src: dest, dest: src,
        body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...more } }));
      if (body.type === 'init') reply({}); else { ${answer} }
    });`;
  const bin = file(`${expected.replaceAll(/\W/g, '-')}.cjs`, node);
  const flags = '-w echo --node-count 1 --time-limit 2 --seed 1'.split(' ');
  const verdict = await command(['maelstrom', 'test', '--bin', bin, '-o', out, ...flags]);
  expect(brief(verdict)).toBe(expected);
  const trace = verdict.failures[0]?.trace ?? verdict.reasons[0]?.data['trace'];
  if (/failed|limit/.test(expected)) expect(readFileSync(String(trace)).length).toBeGreaterThan(0);
});

test.each([
  ['passed', {}, []],
  ['inconclusive expected-violation-missing', { expect: 'violates' }, []],
  ['inconclusive states-unexplored', {}, ['--bounds', 'states=2']],
])('an exhaustive search says: %s', async (expected, more, flags) => {
  const scenario = { name: 'a', ...raft, cluster_config: { nodes: 1 }, ...more };
  const args = ['search', file('small.yaml', writeYaml(scenario)), '--strategy', 'exhaustive'];
  expect(brief(await command([...args, '--out', out, ...flags]))).toBe(expected);
});

// Only the library reads the real clock here: the harness gives commands a fixed one.
slow('a search with time for one run is inconclusive', async () => {
  const { path = '', options } = cases.find(({ expected }) => expected === 'passed') ?? {};
  const short = { seed: 1, runs: RUNS, time: '1ms' };
  const verdicts = [
    await library(search(path, { ...short, out })),
    await inFolder(folder, () => library(simulate({ faults: [], ...options, ...short } as never))),
  ];
  expect(verdicts).toEqual(verdicts.map(() => 'inconclusive search-cut'));
});

slow('every command waits for a program that is still stopping', async () => {
  const run = file('deaf.cjs', "process.on('SIGTERM', () => {}); setInterval(() => {}, 500);");
  const faults = [{ at: '500ms', stop: 'app' }];
  const scenario = { name: 'a', programs: { app: { run } }, duration: '1s', faults };
  const path = file('deaf.yaml', writeYaml({ ...scenario, allowed_faults: [] }));
  expect([
    brief(await command(['run', path, '--seed', '1', '--no-trace'])),
    brief(await command(['run', path, ...budget])),
    brief(await command(['search', path, ...budget, '--out', out])),
  ]).toEqual(Array(3).fill('failed programs/stops-in-time'));
});

test('every code has a case above, or an example in test/reasons', () => {
  const ofCases = cases.flatMap(({ expected }) => /^inconclusive (.*)/.exec(expected)?.[1] ?? []);
  const ofAdvice = CODES.filter((code) => casesOf(code).some(({ isGone }) => !isGone));
  const given = new Set([
    ...ofCases,
    ...ofAdvice,
    ...Object.keys({ ...examples, ...ofExecutables }),
  ]);
  expect(CODES.filter((code) => !given.has(code))).toEqual([]);
});

test('mutants has a verdict', async () => {
  const args = ['mutants', '--only', 'quorum-half', '--seeds', '1', '-j1'];
  expect(brief(await command(args))).toBe('passed');
});

test('an interrupted search is neither a pass nor inconclusive', async () => {
  const path = file('long.yaml', writeYaml({ name: 'a', ...raft }));
  for (const args of [['search', '--out', out], ['run']]) {
    const { code, out: json } = await cli([...args, path, ...budget, '--json'], {
      interrupt: true,
    });
    expect([code, JSON.parse(json).verdict.outcome]).toEqual([130, 'interrupted']);
  }
});
