/** The Raft course: the skeleton fails, solutions pass, and each mistake fails its stage. */
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { missingGo } from '../../../scripts/wasm/toolchains.ts';
import { search } from '../../../sim/pipeline/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openScenario } from '../../../sim/load/run/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { mistakes, otherDesigns } from './mistakes.ts';

const SEEDS = Array.from({ length: amount(1, 10) }, (_, i) => i + 1);
/** As in grade.mjs. */
const RUNS_PER_CASE = 9;

const project = temporaryFolder();
const solution = readFileSync('test/outside/course/solution.ts', 'utf8').replaceAll(
  '../../examples/raft-course/',
  './',
);

beforeAll(() => {
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(resolve('.'), join(project, 'node_modules/schism'), 'junction');
});

async function assignment(name: string, code?: string, language = 'typescript'): Promise<string> {
  const { out } = await cli(['init', join(project, name), '--raft', '--language', language]);
  expect(out).toContain('raft/grade.mjs');
  const folder = join(project, name, 'raft');
  const file = language === 'go' ? 'raft.go' : 'raft.ts';
  if (code !== undefined) writeFileSync(join(folder, file), code);
  return folder;
}

function changed(code: string, { right, wrong }: { right: string; wrong: string }): string {
  expect(code.split(right)).toHaveLength(2);
  return code.replace(right, wrong);
}

function grade(folder: string, ...args: string[]) {
  const env = { ...process.env, NO_COLOR: '1', GOTOOLCHAIN: 'local' };
  const command = [join(folder, 'grade.mjs'), ...args];
  return spawnSync(process.execPath, command, { encoding: 'utf8', env });
}

const passed = (stdout: string) => stdout.match(/(?<=^passed {2}Stage )\d/gm)?.join('');

async function violationIn(file: string, runs: number, seed: number): Promise<string | null> {
  const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const { found } = await search({ subject: opened.open, seed: String(seed) }, { runs });
  return found?.violation.message ?? null;
}

/** The first violation in the cases of a stage, or of all stages. */
async function violationInCases(folder: string, stage: string, seed: number, each = RUNS_PER_CASE) {
  const names = readdirSync(join(folder, 'cases')).toSorted();
  for (const name of names.filter((one) => one.startsWith(stage) && one.endsWith('.yaml'))) {
    const file = join(folder, 'cases', name);
    const cases = readFileSync(file.replace(/yaml$/, 'ts'), 'utf8').match(/^\s+async '/gm) ?? [];
    const violation = await violationIn(file, cases.length * each, seed);
    if (violation !== null) return violation;
  }
  return null;
}

test('the skeleton fails stage 1, with what it did not do', async () => {
  const { status, stdout } = grade(await assignment('skeleton'));
  expect(stdout).toContain('raft did not ');
  const [, trace = '', folder = ''] =
    /schism replay (\S+)[^]*first run: cd (.*)/.exec(stdout) ?? [];
  expect(statSync(join(folder, trace)).isFile()).toBe(true);
  expect(stdout).toMatch(/FAILED {2}Stage 1: .*\n {2}Hint: /);
  expect(stdout).not.toContain('Stage 2');
  expect(status).toBe(1);
});

test('the solution passes every stage', async () => {
  const folder = await assignment('solution', solution);
  const { status, stdout } = grade(folder, '--runs', amount('6', '300'));
  expect(passed(stdout)).toBe('111223334455566');
  expect(status).toBe(0);
}, 1_200_000);

test.each(otherDesigns)('a correct Raft that $name passes the cases', async (design) => {
  const code = design.changes.reduce(changed, solution);
  const folder = await assignment(`design-${otherDesigns.indexOf(design)}`, code);
  expect(await violationInCases(folder, '', 1, amount(3, 100))).toBeNull();
});

test.each(mistakes)('a Raft that $name fails stage $stage', async (mistake) => {
  const { stage, says } = mistake;
  const folder = await assignment(`${mistakes.indexOf(mistake)}`, changed(solution, mistake));
  expect(await violationInCases(folder, `${stage - 1}`, 1, amount(1, 9))).toBeNull();
  for (const seed of SEEDS) expect(await violationInCases(folder, `${stage}`, seed)).toMatch(says);
});

test.each([
  ['does not reset its timer on a heartbeat', '1a-election', /had no fault for/],
  ['does not compare prevLogTerm', '2-replication', /index \d/],
  ['applies a retried command again', '6-clients', /./],
])('a Raft that %s also fails the search of %s', async (name, scenario, says) => {
  const mistake = mistakes.find((one) => one.name === name) ?? { right: '', wrong: '' };
  const folder = await assignment(scenario, changed(solution, mistake));
  const file = join(folder, 'stages', `${scenario}.yaml`);
  // With these seeds, the stage's rule about counters fails before the logs are seen to differ.
  const byCounters = scenario === '2-replication' ? [3] : [];
  for (const seed of SEEDS) {
    const expected = byCounters.includes(seed) ? /their counters are/ : says;
    expect(await violationIn(file, 25, seed)).toMatch(expected);
  }
});

const missing = process.platform === 'linux' && process.arch === 'x64' ? missingGo() : 'use Linux';
if (missing !== null) console.log(`NOTICE: the course in Go is not tested: ${missing}`);

describe.skipIf(missing !== null)('in Go', () => {
  const inGo = readFileSync('test/outside/course/solution.go', 'utf8');

  test('the skeleton fails stage 1, and a syntax error is not graded', async () => {
    const folder = await assignment('go-skeleton', undefined, 'go');
    expect(grade(folder).stdout).toContain('FAILED  Stage 1');
    writeFileSync(join(folder, 'raft.go'), 'package main\nfunc (');
    const { status, stdout } = grade(folder);
    expect(stdout).toContain('ERROR  Nothing was graded');
    expect(status).toBe(1);
  });

  test('the solution passes', async () => {
    const folder = await assignment('go-solution', inGo, 'go');
    const { status, stdout } = grade(folder, ...amount(['5', '--runs', '3'], ['--runs', '100']));
    expect(passed(stdout)).toBe(amount('555', '111223334455566'));
    expect(status).toBe(0);
  }, 1_200_000);

  test('a Raft that commits by counting replicas fails stage 4', async () => {
    const code = changed(inGo, { right: 'r.termAt(index) == r.CurrentTerm && ', wrong: '' });
    const { status, stdout } = grade(await assignment('go-mistake', code, 'go'), '4');
    expect(stdout).toContain('can still be elected and overwrite it (Figure 8)');
    expect(status).toBe(1);
  });
});
