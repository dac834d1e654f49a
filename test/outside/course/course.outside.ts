/** The Raft course: the skeleton fails, a solution passes, and each mistake fails its stage. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { search } from '../../../sim/pipeline/index.ts';
import { catalogue } from '../../../sim/registry/index.ts';
import { openScenario } from '../../../sim/run/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { mistakes } from './mistakes.ts';

/** As in grade.mjs. */
const RUNS = 150;

const project = temporaryFolder();
const solution = readFileSync('test/outside/course/solution.ts', 'utf8').replaceAll(
  '../../examples/raft-course/',
  './',
);

beforeAll(() => {
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(resolve('.'), join(project, 'node_modules/schism'), 'junction');
});

async function assignment(name: string, code?: string): Promise<string> {
  expect((await cli(['init', join(project, name), '--raft'])).out).toContain('raft/grade.mjs');
  const folder = join(project, name, 'raft');
  if (code !== undefined) writeFileSync(join(folder, 'raft.ts'), code);
  return folder;
}

function grade(folder: string) {
  const env = { ...process.env, NO_COLOR: '1' };
  return spawnSync(process.execPath, [join(folder, 'grade.mjs')], { encoding: 'utf8', env });
}

/** The first violation in the scenarios of a stage, such as `1`, or of one part: `1b`. */
async function violationIn(folder: string, stage: string, runs: number): Promise<string | null> {
  const names = readdirSync(join(folder, 'stages')).filter((name) => name.startsWith(stage));
  for (const file of names.toSorted().map((name) => join(folder, 'stages', name))) {
    const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
    if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
    const { found } = await search({ subject: opened.open, seed: '1' }, { runs });
    if (found !== null) return found.violation.invariant;
  }
  return null;
}

test('the skeleton fails stage 1, with the section to read', async () => {
  const { status, stdout } = grade(await assignment('skeleton'));
  expect(stdout).toMatch(/FAILED {2}Stage 1: leader election\n {2}Hint: read §5\.2/);
  expect(stdout).not.toContain('Stage 2');
  expect(status).toBe(1);
});

test('the solution passes every stage', async () => {
  const { status, stdout } = grade(await assignment('solution', solution));
  expect(
    stdout
      .match(/^passed {2}Stage \d/gm)
      ?.map((line) => line.at(-1))
      .join(''),
  ).toBe('11233456');
  expect(status).toBe(0);
}, 600_000);

test.each(mistakes)('a Raft that $name fails stage $stage', async (mistake) => {
  const { stage, part = '', right, wrong, violates } = mistake;
  expect(solution.split(right)).toHaveLength(2);
  const folder = await assignment(`${mistakes.indexOf(mistake)}`, solution.replace(right, wrong));
  expect(await violationIn(folder, `${stage - 1}`, amount(4, 20))).toBeNull();
  expect(await violationIn(folder, `${stage}${part}`, RUNS)).toMatch(violates);
});
