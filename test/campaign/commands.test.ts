/**
 * The parts of the campaign commands that need no workers: usage errors, comparisons and formats.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  scenarioCode,
  type Job,
  type Manifest,
  type JobResult,
} from '../../sim/frontends/campaign/index.ts';
import type { reviewJson } from '../../sim/cli/campaign/formats.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { outcomeOf, fakeCampaign, quiet, runFake } from './fake-campaign.ts';
import { slow } from '../helpers/slow.ts';

const root = temporaryFolder();
const fresh = () => mkdtempSync(join(root, 'store-'));

async function resultOf(store: string, ...args: string[]) {
  const { code, out } = await cli(['campaign', ...args, '--store', store, '--json']);
  return { code, ...(JSON.parse(out) as ReturnType<typeof reviewJson>) };
}

const shrunkWith =
  (changes: object) =>
  (job: Job): JobResult => ({ ...outcomeOf(job), ...(job.shrink && changes) });

test('start reports all usage errors at once, and writes nothing', async () => {
  const store = join(root, 'never');
  const flags = '--runs=0 --time=8 --shard=0/2 --jobs=x --memory=1 --queue=host --since=none'.split(
    ' ',
  );
  const { code, err } = await cli(['campaign', 'start', 'no.yaml', ...flags, '--store', store]);
  expect(code).toBe(2);
  for (const flag of flags) expect(err).toContain(flag.replace(/=.*/, ':'));
  expect(err).toContain('there is no file no.yaml');
  expect(existsSync(store)).toBe(false);
});

test('a folder without scenarios and a store without campaigns say how to begin', async () => {
  const folder = fresh();
  writeFileSync(join(folder, 'compose.yaml'), 'services: { web: { protocol: tcp } }');
  expect((await cli(['campaign', 'start', folder])).err).toMatch(
    /init writes one\n.*not a scenario/,
  );
  expect((await cli(['campaign', 'resume', '--store', folder])).err).toContain('campaign start');
});

slow('a finding is new, then known, then has a variant, then is gone', async () => {
  const store = fresh();
  const night = async (day: number, answer: (job: Job) => JobResult, ...args: string[]) => {
    const commit = { hash: String(day).repeat(40), isClean: true };
    await runFake(fakeCampaign(store, { runs: 100, started: `2001-01-0${day}`, commit }), {
      answer,
    });
    const { code, findings, gone } = await resultOf(store, 'report', ...args);
    return [code, ...findings.map(({ novelty }) => novelty), ...gone.map(() => 'gone')];
  };
  expect(await night(1, outcomeOf)).toEqual([1, 'new']);
  expect(await night(2, outcomeOf)).toEqual([1, 'known']);
  expect(await night(3, shrunkWith({ shape: 'needs a lie' }))).toEqual([1, 'variant']);
  expect(await night(4, quiet)).toEqual([0, 'gone']);
  expect(await night(5, outcomeOf, '--since', '1111111111')).toEqual([1, 'known']);
  const { out } = await cli(['campaign', 'list', '--store', store]);
  expect(out.match(/finished · 100 runs/g)).toHaveLength(5);
});

test('an interrupted or empty campaign does not make a finding new again', async () => {
  const store = fresh();
  await runFake(fakeCampaign(store, { runs: 100, started: '2001-01-01' }));
  await runFake(fakeCampaign(store, { started: '2001-01-02' }), {
    answer: quiet,
    interruptAfter: 1,
  });
  const answer = (): JobResult => ({ type: 'lost', why: 'it hangs', isOurs: false });
  await runFake(fakeCampaign(store, { started: '2001-01-03' }), { answer });
  await runFake(fakeCampaign(store, { runs: 100, started: '2001-01-04' }));
  expect((await resultOf(store, 'status')).findings).toMatchObject([{ novelty: 'known' }]);
});

test('merge counts a shard once, names a missing one, and refuses different code', async () => {
  const shard = async (index: number, changes: Partial<Manifest> = {}) => {
    const part = fakeCampaign(fresh(), { runs: 100, shard: { index, count: 2 }, ...changes });
    await runFake(part, { answer: quiet });
    return part.folder;
  };
  const [one, two, other] = [await shard(1), await shard(2), await shard(2, { engine: 'other' })];
  expect(await resultOf(fresh(), 'merge', one, two, one)).toMatchObject({ code: 0, runs: 200 });
  const doubts = [{ text: 'shard 2/2 is missing' }];
  expect(await resultOf(fresh(), 'merge', one)).toMatchObject({ code: 3, doubts });
  const { code, err } = await cli(['campaign', 'merge', one, other, '--store', fresh()]);
  expect([code, err]).toEqual([2, expect.stringContaining('different versions of Schism')]);
});

test("a user's message is escaped in HTML, JUnit, SARIF and annotations", async () => {
  const campaign = fakeCampaign(fresh(), { runs: 100 });
  const at = (name: string) => join(campaign.folder, name);
  await runFake(campaign, { answer: shrunkWith({ message: '<img> [a]\n::notice::b' }) });
  const files = ['--store', at('.'), '--junit', at('junit'), '--sarif', at('sarif')];
  const { out, err } = await cli(['campaign', 'report', ...files], {
    env: { GITHUB_ACTIONS: 'true' },
  });
  expect(readFileSync(at('report.html'), 'utf8')).toContain('<p>&lt;img&gt; [a]');
  expect(readFileSync(at('junit'), 'utf8')).toMatch(/tests="3" failures="1" errors="0".*&lt;img>/s);
  const message = { text: expect.stringContaining(String.raw`\[a\]`) as string };
  const partialFingerprints = { primaryLocationLineHash: expect.stringMatching(/\w/) as string };
  expect(JSON.parse(readFileSync(at('sarif'), 'utf8'))).toMatchObject({
    runs: [{ results: [{ ruleId: 'rule', baselineState: 'new', message, partialFingerprints }] }],
  });
  expect((out + err).match(/^::[^,]*/gm)).toEqual(['::error file=faulty.yaml']);
});

test('a fingerprint follows imports and package versions, not paths or line endings', async () => {
  const codeWith = (helper: string, version: string) => {
    const folder = fresh();
    mkdirSync(join(folder, 'node_modules/library'), { recursive: true });
    const files = {
      'own.yaml': 'protocol: ./own.ts',
      'own.ts': "import 'absent'; import './helper.ts'; import { one } from 'library'; one();",
      'helper.ts': helper,
      'node_modules/library/index.js': 'exports.one = () => 1;',
      'node_modules/library/package.json': JSON.stringify({ version }),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return scenarioCode(join(folder, 'own.yaml'));
  };
  const code = await codeWith('1;\n', '1.0.0');
  expect(await codeWith('1;\r\n', '1.0.0')).toBe(code);
  expect(await codeWith('2;\n', '1.0.0')).not.toBe(code);
  expect(await codeWith('1;\n', '1.0.1')).not.toBe(code);
});
