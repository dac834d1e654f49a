/** "Test a lock, a lease or a job" is followed step by step, with the packed package and seed 1. */
import { expect, inject, test } from 'vitest';
import { blocks, Project } from '../install/project.ts';

const page = 'docs/test-your-lock.md';
const [install = '', run = ''] = blocks(page, 'sh');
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

  const report = await project.run(`SCHISM_SEED=1 ${run}`, 1);
  for (const line of linesOf('text').filter((one) => one !== '…')) expect(report).toContain(line);

  project.write('job.mjs', project.read('job.mjs').replace(changed('-'), changed('+')));
  expect(await project.run(`SCHISM_SEED=1 ${run}`)).toContain('100 runs');
});
