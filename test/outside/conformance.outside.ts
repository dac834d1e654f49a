/** The verdicts of the entry points that start processes or need a project: `campaign`, `try`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { lostText } from '../../sim/frontends/campaign/index.ts';
import { verdictOf, type Verdict } from '../../sim/pipeline/index.ts';
import { cli } from '../cli/harness.ts';
import { brief, command, inFolder } from '../pipeline/table/results.ts';
import { cases, folder, RUNS, serve } from '../pipeline/table/reason-cases.ts';

describe('a campaign', () => {
  let campaign: Verdict;
  let findings: { scenario: string }[];
  // A pass, a failure, and the three ways to stop a run. table/reasons.test.ts has all cases.
  const tried = cases.slice(0, 5);

  const start = ['campaign', 'start', '--seed', '1', '--jobs', '1', '--store', `${folder}/store`];

  // One campaign has all scenarios, because each campaign starts a process.
  beforeAll(async () => {
    const paths = tried.map(({ path }) => path);
    const runs = ['--runs', String(RUNS * paths.length), '--json'];
    const { out: lines } = await cli([...start, ...paths, ...runs]);
    ({ verdict: campaign, findings } = JSON.parse(lines.trim().split('\n').at(-1) ?? ''));
    expect(findings, lines).toHaveLength(1);
  }, 600_000);

  function inCampaign(path: string): Verdict {
    const isOwn = (name: unknown) => String(name).endsWith(path.slice(folder.length));
    const failures = campaign.failures.filter((_, i) => isOwn(findings[i]?.scenario));
    const reasons = campaign.reasons.filter(({ data }) => isOwn(data['scenario']));
    return verdictOf({ failures, reasons });
  }

  test.each(tried)('says: $expected', ({ expected, path }) => {
    const verdict = inCampaign(path);
    // A campaign also says that it gave up a scenario whose runs were stopped.
    expect(brief(verdict).replaceAll(/ batch-abandoned| no-runs/g, '')).toBe(expected);
  });

  test('says why its only scenario cannot start', async () => {
    const only = cases.find(({ expected }) => expected.endsWith('not-started'));
    expect(brief(await command([...start, only?.path ?? '', '--runs', '4']))).toBe(only?.expected);
  });
});

test('a failure that needs a split write says so', async () => {
  const project = join(folder, 'split');
  mkdirSync(project);
  const parse = "request.once('data', (chunk) => response.end(String(JSON.parse(chunk).a)));";
  writeFileSync(
    join(project, 'app.js'),
    serve(`if (request.method === 'GET') response.end(); ${parse}`),
  );
  writeFileSync(join(project, 'package.json'), '{ "scripts": { "start": "node app.js" } }');
  const args = [
    'try',
    'POST /echo {"a":1}',
    '--seed',
    '1',
    '--runs',
    '12',
    '--time',
    '10m',
    '--json',
  ];
  const { verdictDetails, findings } = JSON.parse((await inFolder(project, () => cli(args))).out);
  expect(verdictDetails.failures[0].needs).toMatchObject([{ code: 'split-segment' }]);
  expect(findings[0].note.join()).toContain('split_writes');
});

test('the search that repeats a batch has --machine only for programs', () => {
  const job = { arm: 'timelines', seed: '1', runs: 1, level: 0 };
  const targets = [
    { file: 'programs.yaml', scenario: { machine: 'linux' } },
    { file: 'raft.yaml', scenario: {} },
  ];
  const texts = targets.map(({ file }) =>
    lostText({ type: 'lost', why: 'it hung', isOurs: false, job: { ...job, file } }, {
      machine: 'linux',
      targets,
    } as never),
  );
  expect(texts.map((text) => text.includes('--machine linux'))).toEqual([true, false]);
});
