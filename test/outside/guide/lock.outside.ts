/** "Test a lock, a lease or a job" is followed step by step, with the packed package. */
import { expect, test } from 'vitest';
import { expectExcerpt } from '../../helpers/shown.ts';
import { Journey } from '../install/journey.ts';
import { blocks } from '../install/project.ts';

const page = 'docs/test-your-lock.md';
const [install = '', run = ''] = blocks(page, 'sh');
/** The guide names it. Its first run fails. */
const SEED = 'SCHISM_SEED=2';
const project = new Journey();

const linesOf = (language: string) => blocks(page, language).join('').trimEnd().split('\n');
const changed = (sign: string) =>
  linesOf('diff')
    .filter((line) => line.startsWith(sign))
    .map((line) => line.slice(1))
    .join('\n');

test('a token that is checked before an await fails, and the fix passes', async () => {
  await project.run('npm init -y');
  await project.run(install);
  for (const text of blocks(page, 'js')) project.write(/\S+\.mjs/.exec(text)?.[0] ?? '', text);
  expect(project.read('node_modules/schism/skills/distributed-systems/SKILL.md')).toContain(
    project.read('job.test.mjs'),
  );

  const report = await project.run(`${SEED} ${run}`, 1);
  expectExcerpt(page, blocks(page, 'text').join(''), report);

  project.edit('job.mjs', changed('-'), changed('+'));
  // The test is strict, so each kind of fault needs a run.
  project.shorten('job.test.mjs', 20);
  await project.run(`${SEED} ${run}`);
});
