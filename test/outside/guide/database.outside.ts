/** The guide to databases is followed step by step, with the packed package and PySyncObj. */
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { expectExcerpt, NUMBERS_AND_PADDING } from '../../helpers/shown.ts';
import { Journey } from '../install/journey.ts';
import { blocks, checkout } from '../install/project.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  spawnSync('/usr/bin/python3', ['-c', 'import pysyncobj']).status === 0;
if (!canRun) console.warn('the guide to databases is skipped: apt-get install python3-pysyncobj');

const page = 'docs/test-your-database.md';
const [begin = '', search = '', replay = ''] = blocks(page, 'sh');
const [init = '', run = ''] = begin.split('\n');
const EXAMPLES = 'scenarios/servers/guide';
const server = checkout.read(`${EXAMPLES}/server.py`);
const [scenario = ''] = blocks(page, 'yaml');

describe.skipIf(!canRun)('the guide to databases', () => {
  const project = new Journey();

  test('init writes the adapter that the guide shows, and a test that passes', async () => {
    await project.installSchism();
    expect(await project.run(init)).toContain(run);
    expect(project.read('database/adapter.ts')).toBe(blocks(page, 'ts')[0]);
    expect(await project.run(run)).toMatch(/holds +workload\/register/);
  });

  test('the search shrinks a stale read, and its trace replays', async () => {
    await project.run(`cp node_modules/schism/${EXAMPLES}/server.py database/`);
    project.write('database/cluster.yaml', scenario);
    const report = await project.run(search, 1);
    expect(report).toMatch(/✗ workload\/register[^]*→ \d requests?/);
    expectExcerpt(page, blocks(page, 'text')[0] ?? '', report, NUMBERS_AND_PADDING);
    expect(await project.run(replay)).toContain('the same run');
  });

  test('the search passes after the fix, here with the executable adapter', async () => {
    const [added = '', kept = ''] =
      blocks(page, 'diff')[0]?.replaceAll(/^./gm, '').split('\n') ?? [];
    project.write('database/server.py', server.replace(kept, [added, kept].join('\n')));
    await project.run(`cp node_modules/schism/${EXAMPLES}/adapter.py database/`);
    project.write('database/cluster.yaml', scenario.replace('adapter.ts', 'adapter.py'));
    await project.run('chmod +x database/adapter.py');
    expect(await project.run(search)).toContain('no violation');
  });
});
