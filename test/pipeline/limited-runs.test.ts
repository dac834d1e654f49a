/** A run at a limit hides no failure, and is never a part of a pass. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { perform } from '../../sim/frontends/campaign/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { endsSearch } from '../../sim/pipeline/index.ts';
import { BATCH } from '../../sim/search/index.ts';
import { RunError } from '../../sim/support/io/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { rarelyWrong } from './table/corrected-subjects.ts';

const folder = temporaryFolder();

function scenarioFile(limitedPercent: number, wrongPercent: number): string {
  const protocol = `./rare-${limitedPercent}-${wrongPercent}.mjs`;
  const file = join(folder, `${protocol}.yaml`);
  writeFileSync(join(folder, protocol), rarelyWrong(limitedPercent, wrongPercent));
  writeFileSync(file, JSON.stringify({ protocol, cluster_config: { nodes: 1 }, duration: '1s' }));
  return file;
}

async function verdictOf(command: string[], limitedPercent: number, wrongPercent: number) {
  const file = scenarioFile(limitedPercent, wrongPercent);
  const flags = ['--seed', '1', '--runs', '200', '--out', `${folder}/out/`, '--json'];
  return JSON.parse((await cli([...command, file, ...flags])).out).verdict;
}

describe.each([[['search', '--strategy', 'timelines']], [['run']]])('%j', (command) => {
  const alone = [...command, '--jobs', '1'];

  test.each([
    [2, { runs: 200 }],
    [30, { runsAtLimit: 20 }],
    [100, { runs: 3, runsAtLimit: 3 }],
  ])('with %i of 100 runs at a limit, it is inconclusive after %j', async (percent, data) => {
    const message = expect.stringMatching(/at most 2 hours.*\n\d+ of \d+ runs reached a limit/);
    expect(await verdictOf(alone, percent, 0)).toMatchObject({
      outcome: 'inconclusive',
      reasons: [{ code: 'limit', message, data }],
    });
  });

  slow('it finds a failure that is rarer than the limit', async () => {
    expect(await verdictOf(alone, 25, 15)).toMatchObject({ outcome: 'failed' });
  });
});

test("a campaign's batch keeps its failures, and is abandoned without any", async () => {
  async function batchOf(file: string) {
    const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
    assert(opened.ok);
    return perform(
      { file, arm: 'timelines', seed: '1', runs: 50, level: 0 },
      opened.open,
      () => {},
    );
  }
  const failures = [{ invariant: 'rare/right' }];
  expect(await batchOf(scenarioFile(25, 15))).toMatchObject({ failures });
  await expect(batchOf(scenarioFile(25, 0))).rejects.toThrow('at most 2 hours');
});

const twentyFrom = (first: number): number[] => Array.from({ length: 20 }, (_, i) => first + i);

test.each([
  ['three runs after one that has ended', [1, 2, 3], false],
  ['twenty runs of a later block', twentyFrom(BATCH), true],
  ['twenty runs of two blocks', twentyFrom(BATCH - 1), false],
])('%s end a search at once, or do not', (_, runs, ends) => {
  const error = new RunError('too much', 'a run');
  expect(endsSearch(runs.map((run) => ({ run, error })))).toBe(ends);
});
