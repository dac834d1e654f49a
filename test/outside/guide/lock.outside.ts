/** The guide to locks is followed step by step, with the packed package. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { needs, needsTools } from '../../helpers/needs.ts';
import { expectExcerpt } from '../../helpers/shown.ts';
import { chromiumPath, launch, openPage } from '../../viewer/browser.ts';
import { Journey } from '../install/journey.ts';
import { blocks } from '../install/project.ts';
import { startRealRedis } from '../redis/real-redis.ts';

const page = 'docs/test-your-lock.md';
const [install = '', run = ''] = blocks(page, 'sh');
/** The guide names it. Its first run fails. */
const SEED = 'SCHISM_SEED=2';

const [excerpt = ''] = blocks(page, 'text');
const [diff = ''] = blocks(page, 'diff');
const changed = (sign: string) =>
  diff
    .split('\n')
    .filter((line) => line.startsWith(sign))
    .map((line) => line.slice(1))
    .join('\n');

async function guideProject(): Promise<Journey> {
  const project = new Journey();
  await project.run('npm init -y');
  await project.run(install);
  for (const text of blocks(page, 'js')) {
    const name = /^\/\/ (\S+\.mjs)/.exec(text)?.[1];
    if (name !== undefined) project.write(name, text);
  }
  return project;
}

async function expectPageAtWrongStep(path: string): Promise<void> {
  needs('Chromium', chromiumPath !== null);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page: shown } = await openPage(browser, pathToFileURL(path).href);
  expect(await shown.innerText('.story [aria-current=true]')).toContain('▶ db receives rpush');
  expect(await shown.textContent('#spoken')).toContain('RPUSH reports 1');
  expect(await shown.innerText('header')).toMatch(/job\.test\.mjs.*retransmit_backoff/s);
}

test('a token that is checked before an await fails, and the fix passes', async () => {
  const project = await guideProject();
  expect(project.read('node_modules/schism/skills/distributed-systems/SKILL.md')).toContain(
    project.read('job.test.mjs'),
  );

  const report = await project.run(`${SEED} ${run}`, 1);
  expectExcerpt(page, excerpt, report);
  await expectPageAtWrongStep(join(project.folder, 'out/job-2.html'));

  project.edit('job.mjs', changed('-'), changed('+'));
  // The test is strict, so each kind of fault needs a run.
  project.shorten('job.test.mjs', 20);
  await project.run(`${SEED} ${run}`);
});

/** The run that the guide reports: the first holder's write stalls until a second has written. */
const STALLED_WRITE = `
import Redis from 'ioredis';
import { runJob } from './job.mjs';

const [first, second] = [1, 2].map(() => new Redis(Number(process.argv[2]), '127.0.0.1'));
await second.flushall();
for (const name of ['rpush', 'eval']) {
  const write = first[name].bind(first);
  first[name] = async (...words) => {
    while (!(await runJob(second, 300, async () => {})));
    return write(...words);
  };
}
await runJob(first, 300, async () => {});
console.log('reports', (await second.lrange('reports', 0, -1)).join(), 'end');
for (const redis of [first, second]) redis.disconnect();
`;

test('a real Redis takes the stale write too, and refuses it after the fix', async () => {
  needsTools('redis-server');
  const project = await guideProject();
  const { port, stop } = await startRealRedis();
  onTestFinished(stop);
  project.write('stalled.mjs', STALLED_WRITE);
  expect(await project.run(`node stalled.mjs ${port}`)).toContain('reports 2,1 end');
  project.edit('job.mjs', changed('-'), changed('+'));
  expect(await project.run(`node stalled.mjs ${port}`)).toContain('reports 2 end');
});
