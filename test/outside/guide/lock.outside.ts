/** "Test a lock, a lease or a job" is followed step by step, with the packed package. */
import { expect, inject, test } from 'vitest';
import { amount } from '../../helpers/amount.ts';
import { expectExcerpt } from '../../helpers/shown.ts';
import { blocks, Project } from '../install/project.ts';

const page = 'docs/test-your-lock.md';
const [install = '', run = ''] = blocks(page, 'sh');
/** The guide names it. Its first run fails. */
const SEED = 'SCHISM_SEED=2';
const project = new Project();

const linesOf = (language: string) => blocks(page, language).join('').trimEnd().split('\n');
const changed = (sign: string) =>
  linesOf('diff')
    .filter((line) => line.startsWith(sign))
    .map((line) => line.slice(1))
    .join('\n');

test('a token that is checked before an await fails, and the fix passes', async () => {
  await project.run('npm init -y');
  await project.run(install.replace(/\/path\/to\/\S+/, inject('tarball')));
  for (const text of blocks(page, 'js')) project.write(/\S+\.mjs/.exec(text)?.[0] ?? '', text);
  expect(project.read('node_modules/schism/skills/distributed-systems/SKILL.md')).toContain(
    project.read('job.test.mjs'),
  );

  const report = await project.run(`${SEED} ${run}`, 1);
  expectExcerpt(page, blocks(page, 'text').join(''), report);

  project.write('job.mjs', project.read('job.mjs').replace(changed('-'), changed('+')));
  const runs = `runs: ${amount(20, 100)}`;
  project.write('job.test.mjs', project.read('job.test.mjs').replace('runs: 100', runs));
  await project.run(`${SEED} ${run}`);
});
