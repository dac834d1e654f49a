/** Every entry point gives the same verdict. test/outside/conformance.outside.ts has the rest. */
import { readFileSync } from 'node:fs';
import { search, simulate } from 'schism';
import { expect, test } from 'vitest';
import { CODES } from '../../../sim/reasons/index.ts';
import { writeYaml } from '../../../sim/scenario/index.ts';
import { cli } from '../../cli/harness.ts';
import { brief, command, inFolder } from './results.ts';
import { budget, cases, file, folder, out, overflow, raft, RUNS } from './reason-cases.ts';
import { slow } from '../../helpers/slow.ts';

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
  for (const [entry, verdict] of Object.entries(verdicts))
    expect.soft(verdict, entry).toBe(expected);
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
test('a search with time for one run is inconclusive', async () => {
  const { path = '', options } = cases.find(({ expected }) => expected === 'passed') ?? {};
  const short = { seed: 1, runs: RUNS, time: '1ms' };
  const verdicts = [
    await library(search(path, { ...short, out })),
    await inFolder(folder, () => library(simulate({ faults: [], ...options, ...short } as never))),
  ];
  expect(verdicts).toEqual(verdicts.map(() => 'inconclusive one-run'));
});

slow('a search waits for a program that is still stopping, and a single run says so', async () => {
  const run = file('deaf.cjs', "process.on('SIGTERM', () => {}); setInterval(() => {}, 500);");
  const faults = [{ at: '500ms', stop: 'app' }];
  const scenario = { name: 'a', programs: { app: { run } }, duration: '1s', faults };
  const path = file('deaf.yaml', writeYaml({ ...scenario, allowed_faults: [] }));
  expect([
    brief(await command(['run', path, '--seed', '1', '--no-trace'])),
    brief(await command(['run', path, ...budget])),
    brief(await command(['search', path, ...budget, '--out', out])),
  ]).toEqual([
    'inconclusive still-stopping',
    'inconclusive still-stopping',
    'failed programs/stops-in-time',
  ]);
});

/** The codes that `cases` cannot give to every entry point, by the reason why not. */
const exempt = {
  'it has a test of its own in this file':
    'one-run still-stopping expected-violation-missing workload-undecided states-unexplored',
  'it takes seconds to grow: test/outside/storms.outside.ts': 'storm',
  'it is a warning: test/simulate/right-passes.test.ts': 'value-only-in-code raft-other-shape',
  'it needs a compiler: test/outside/linux.outside.ts': 'not-deterministic',
  'it is a warning: test/outside/report-lines.outside.ts': 'raft-term-lost',
  'it is a warning: test/invariants/raft/first-step.test.ts':
    'raft-commit-on-minority raft-entry-lost raft-vote-changed',
  'it is a warning: test/property/harm.test.ts': 'raft-old-term-committed raft-votes-missing',
  'it is a warning: test/programs/exceptions.test.ts': 'unhandled-exception',
  'it is a warning: test/maelstrom/fidelity.test.ts': 'malformed-reply',
  'it is a warning: test/outside/languages/threads.outside.ts': 'no-traps',
  'it is a warning: test/outside/languages/refused.outside.ts': 'calls-refused',
  'it is a warning: test/simulate/outages.test.ts': 'exited-before-faults',
  'it is in test/programs/replicas': 'no-reconnect no-saved order-unstated connections-unbroken',
  'it is in test/spec/outages.test.ts':
    'region-not-tolerated outages-unused unavailable-by-design unavailable-in-outage',
  'it is in test/spec/files.test.ts':
    'requirement-no-clients requirement-no-reads requirement-undecided requirement-skipped ' +
    'requirement-no-operations problem-type-unused regions-unused tolerance-unused ' +
    'partitions-unused spread-unused',
  'it depends on the clock: test/pipeline/same-verdict.test.ts': 'search-cut',
  'it needs a folder: test/pipeline/regressions.test.ts':
    'regression-undecided regression-unread regression-outdated',
  'it is a warning: test/pipeline/evidence':
    'history-no-read history-no-read-after-fault liveness-untested never-exercised ' +
    'nothing-decided report-unread history-writes-unread',
  'it is a warning: test/own-protocol/bounds.test.ts': 'violated-beyond-bounds fault-beyond-bounds',
  'it is a warning: corrected.test.ts':
    'violated-while-node-down end-unreached write-invalid restart-undecided',
  'it is in test/pipeline/known.test.ts': 'known-ends-runs known-failure known-not-seen',
  'it is in test/maelstrom/known-anomalies.test.ts': 'known-too-wide',
  'it takes many runs': 'fault-kinds-unused named-untested',
  'a search extends the run until it can decide': 'check-no-answer check-no-answer-after-fault',
  'it is in test/released/stored.test.ts': 'byzantine-not-a-host',
  'a search adds what the scenario lacks': 'no-byzantine-fault',
  'only `simulate` has `finally`': 'finally-never-ran note-never-made',
  'only a property has it': 'plugin-missing',
  'only `run` has it': 'invariants-untested runs-undecided',
  'only a campaign has it': 'no-runs batch-abandoned campaign-incomplete',
  'only `try` has it':
    'dependency-unused not-supported only-health-check behind-login ' +
    'no-write-succeeded login-failed routes-unknown',
  'only an exhaustive search has it': 'no-event-possible time-not-modelled faults-not-modelled',
  'only `mutants` has it': 'mutant-not-caught',
  'no small scenario is known that has it in every run':
    'fault-too-late replicas-not-compared history-undecided',
};

test('every reason has a case, or an exemption', () => {
  const given = cases.flatMap(({ expected }) => /^inconclusive (.*)/.exec(expected)?.[1] ?? []);
  const excused = Object.values(exempt).flatMap((codes) => codes.split(' '));
  expect([...given, ...excused].toSorted()).toEqual(CODES);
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
