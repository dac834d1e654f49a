/** "Test a sync engine" is followed step by step, with the packed package and ShareDB. */
import { expect, test } from 'vitest';
import { expectExcerpt } from '../../helpers/shown.ts';
import { Journey, shortened } from '../install/journey.ts';
import { blocks, checkout } from '../install/project.ts';

const page = 'docs/test-your-database.md';
const [installOld = '', search = '', installFixed = ''] = blocks(page, 'sh').slice(-3);
const [adapter = ''] = blocks(page, 'js');
const project = new Journey();

test('the guide shows the adapter of the example', () => {
  expect(adapter).toBe(checkout.read('scenarios/sync-engines/sharedb/adapter.js'));
});

test('the old version loses an edit that it sends again, and the fixed one passes', async () => {
  await project.installSchism();
  await project.run(installOld);
  await project.run('cp node_modules/schism/scenarios/sync-engines/sharedb/server.js server.mjs');
  project.write('adapter.mjs', adapter);
  project.write('sync.yaml', blocks(page, 'yaml').at(-1) ?? '');
  const brief = shortened(search, 16);
  const report = await project.run(brief, 1);
  expect(report).toMatch(/✗ workload\/replicas[^]*→ 1 fault, \d+ → 2 requests/);
  expectExcerpt(page, blocks(page, 'text').at(-1) ?? '', report);
  await project.run(installFixed);
  expect(await project.run(brief)).toContain('no violation');
});
