/** A user's own early warnings, and the options of runs and campaigns, with only the package. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import type { Verdict } from '../../sim/pipeline/index.ts';
import { temporaryFolder } from '../cli/harness.ts';

const root = temporaryFolder();

/** Each node fills a tank up to `limit`. Level 2 is the warning, and level 4 the harm. */
const TANK = `
export const defaultOptions = { limit: 9 };
export const protocol = {
  name: 'tank', paper: 'a test', durable: [], onMessage: {}, onRequest() {},
  start(_durable, { limit }, effects) {
    effects.setTimer('fill', 10, 20);
    return { level: 0, limit };
  },
  onTimer: {
    fill(state, effects) {
      if (++state.level < state.limit) effects.setTimer('fill', 10, 20);
    },
  },
  observe: () =>
    ({ role: 'tank', epoch: 0, leads: false, leader: null, decided: 0, applied: 0, log: null }),
};
const below = (id, level) => ({
  id, title: id, source: 'a test',
  create: () => ({
    afterEvent: ({ nodes }, i) =>
      nodes[i].state?.level >= level ? { message: 'level ' + level, facts: [] } : null,
    fork() { return this; },
  }),
});
export const invariants = [{ ...below('tank/low', 2), isEarlyWarning: true }, below('tank/dry', 4)];
`;

const HARM = { invariant: 'tank/dry', firstWrongStep: { invariant: 'tank/low' } };

function project(more: object = {}) {
  const cwd = mkdtempSync(join(root, 'project-'));
  const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text);
  const node = (...args: string[]) => spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const schism = (words: string) => node('node_modules/.bin/schism', ...words.split(' '));
  const scenario = { protocol: './tank.mjs', cluster_config: { nodes: 2 }, duration: '1s' };
  const edit = (changes: object): void =>
    write('tank.yaml', JSON.stringify({ ...scenario, ...changes }));
  symlinkSync(join(inject('installed'), 'node_modules'), join(cwd, 'node_modules'));
  write('package.json', '{ "type": "module" }');
  write('tank.mjs', TANK);
  edit(more);
  function verdictOf(words: string): Verdict {
    const { stdout, stderr } = schism(`${words} --json`);
    const { verdict } = JSON.parse(stdout.trim().split('\n').at(-1) || '{}') as {
      verdict?: Verdict;
    };
    if (verdict === undefined) throw new Error(stdout + stderr);
    return verdict;
  }
  return { write, edit, node, schism, verdictOf };
}

const RUN = 'run tank.yaml --seed 1';
const CAMPAIGN = 'campaign start tank.yaml --seed 1 --runs 4 --jobs 1';

test.each([
  [{ invariants: ['tank/low', 'tank/dry'] }, 'failed'],
  [{ expect: { 'tank/low': 'holds' } }, 'failed'],
  [{ expect: 'violates' }, 'passed'],
])('a scenario with %j ends at the warning', (more, outcome) => {
  expect(project(more).verdictOf(RUN)).toMatchObject({
    outcome,
    failures: [{ invariant: 'tank/low' }],
  });
});

test('a kept warning leads to the harm, once there is some', () => {
  const { edit, verdictOf } = project({ options: { limit: 3 } });
  expect(verdictOf(`${RUN} --regressions kept`).failures).toMatchObject([
    { invariant: 'tank/low' },
  ]);
  edit({});
  expect(verdictOf('search tank.yaml --seed 1 --regressions kept').failures[0]).toMatchObject(HARM);
});

test('a campaign keeps its options for a resume, and names those that fit no scenario', () => {
  const { schism, verdictOf } = project({ options: { limit: 3 } });
  const options = '--skip tank/low --strategy swarm --require-all-runs';
  // No worker starts within a millisecond.
  const cut = verdictOf(`${CAMPAIGN} ${options} --time 1ms`.replace('--runs 4', '--runs 40'));
  expect(cut.reasons.map(({ code }) => code)).toContain('search-cut');
  const { status, stdout } = schism('campaign resume --time 1h --jobs 1 --json');
  expect(stdout).toContain('"arms":{"swarm":40}');
  expect(status).toBe(0);
  const { stderr } = schism(`${CAMPAIGN} --skip tank/lwo --bin etcd`);
  expect(stderr).toMatch(/--skip: no scenario has.*tank\/lwo[^]*--bin: no scenario has/);
});

test('a rule of a program is an early warning, even if the trace has no copy of it', () => {
  const { write, node, schism } = project();
  write(
    'fill.mjs',
    `import { observe } from 'schism/observe';
    let level = 0;
    setInterval(() => observe({ level: ++level }), 100);`,
  );
  write(
    'test.mjs',
    `import { simulate } from 'schism';
    const mark = process.argv.length;
    await simulate({
      programs: { tank: { run: './fill.mjs' } },
      always: {
        low: ({ tank }) => !tank.some((one) => one.level >= mark),
        dry: ({ tank }) => !tank.some((one) => one.level >= 4),
      },
      earlyWarnings: ['low'],
      faults: [], duration: '1s', runs: 3, seed: 1,
    }).catch((error) => console.log(JSON.stringify(error.verdict ?? error.message)));`,
  );
  const verdict = JSON.parse(node('test.mjs').stdout) as Verdict;
  expect(verdict).toMatchObject({
    failures: [{ invariant: 'always/dry', firstWrongStep: { invariant: 'always/low' } }],
  });
  expect(schism(`replay ${verdict.failures[0]?.trace}`)).toMatchObject({ status: 0 });
});
