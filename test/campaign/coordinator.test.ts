/** A campaign's plan and journal: how time is shared, and what survives a stop or damage. */
import { readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  campaignsIn,
  perform,
  summaryOf,
  type Job,
  type JobResult,
} from '../../sim/frontends/campaign/index.ts';
import { StateSample } from '../../sim/frontends/campaign/state-sample.ts';
import { journalOf } from '../../sim/frontends/campaign/store.ts';
import { finish } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { search } from '../../sim/pipeline/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { outcomeOf, fakeCampaign, runFake } from './fake-campaign.ts';
import { slow } from '../helpers/slow.ts';

const store = temporaryFolder();
const campaign = fakeCampaign(store);
const whole = await runFake(campaign);
const journal = readFileSync(journalOf(campaign.folder));

test.each([2, 3, 4])('jobs and findings are the same when jobs end in order %i', async (order) => {
  const { ids, done, summary } = await runFake(fakeCampaign(store), { order });
  expect(done).not.toEqual(whole.done);
  expect(ids).toEqual(whole.ids);
  expect(summary.findings.all).toEqual(whole.summary.findings.all);
  expect(summary.total.runs).toBe(1000);
});

test('scenarios that reach new states get more runs, and none starves', () => {
  const [faulty, sound] = whole.summary.scenarios.values();
  const times = (faulty?.runs ?? 0) / (sound?.runs ?? 0);
  expect(times).toBeGreaterThan(1.3);
  expect(times).toBeLessThanOrEqual(4);
});

test('many failures are one finding, with the shortest of the few that are shrunk', async () => {
  const lengths: number[] = [];
  const answer = (job: Job): JobResult => {
    const outcome = outcomeOf(job);
    if (outcome.type !== 'shrunk') return outcome;
    lengths.push(outcome.events);
    return { ...outcome, kept: { text: '', hasSchedule: true, trace: '', story: '' } };
  };
  const { summary, done } = await runFake(fakeCampaign(store), { answer });
  const { failures } = summary.total;
  expect(summary.findings.all).toMatchObject([
    { failures, shrunk: { events: Math.min(...lengths) } },
  ]);
  expect(done.filter(({ shrink }) => shrink)).toHaveLength(1 + Math.floor(Math.log2(failures)));
});

slow('a campaign that is interrupted repeatedly runs each job once', async () => {
  const other = fakeCampaign(store);
  const all: string[] = [];
  for (let order = 1; !summaryOf(other).isFinished; order++) {
    all.push(...(await runFake(other, { order, interruptAfter: 13 })).ids);
  }
  expect(all.toSorted()).toEqual(whole.ids);
});

slow('a journal that is truncated and damaged anywhere resumes to the same result', async () => {
  const place = fc.noBias(fc.nat(journal.length - 1));
  const property = fc.asyncProperty(
    place,
    fc.array(place, { maxLength: 3 }),
    async (cut, flips) => {
      const bytes = Buffer.from(journal);
      for (const at of flips) bytes[at] = (journal[at] ?? 0) ^ 1;
      const left = bytes.subarray(0, cut);
      writeFileSync(journalOf(campaign.folder), left);
      if (flips.some((at) => at < cut)) expect(summaryOf(campaign).damage).not.toEqual([]);
      const lines = new Set(left.toString().split('\n').slice(0, -1));
      const results = journal.toString().split('\n').slice(1, -2);
      const { done } = await runFake(campaign);
      expect(done).toHaveLength(results.filter((line) => !lines.has(line)).length);
      const { findings, total, damage } = summaryOf(campaign);
      expect([findings.all, total, damage]).toEqual([
        whole.summary.findings.all,
        whole.summary.total,
        [],
      ]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 15 });
});

test('either copy of the manifest is enough, and a campaign without any is named', () => {
  const { folder, manifest } = fakeCampaign(store);
  const said: string[] = [];
  writeFileSync(join(folder, 'manifest.json'), '{}\n');
  expect(campaignsIn(folder, (what) => said.push(what))).toEqual([{ folder, manifest }]);
  rmSync(journalOf(folder));
  expect(campaignsIn(folder, (what) => said.push(what))).toEqual([]);
  expect(said.at(-1)).toContain(`${folder} is skipped`);
});

test('a scenario whose batches are all abandoned is dropped, and the others continue', async () => {
  const lost = { type: 'lost', why: 'it hangs', isOurs: false } as const;
  const answer = (job: Job) => (job.file === 'sound.yaml' ? lost : outcomeOf(job));
  const other = fakeCampaign(store);
  const { summary } = await runFake(other, { answer });
  expect(summary.scenarios.get('sound.yaml')?.isRetired).toBe(true);
  expect(summary.lost.length).toBeLessThanOrEqual(6);
  expect(summary.total.runs).toBeGreaterThan(900);
  expect((await runFake(other, { answer })).done).toEqual([]);
});

test('after the time limit, a violation without a shrunk run still gets one', async () => {
  const other = fakeCampaign(store);
  while (summaryOf(other).total.failures === 0) await runFake(other, { interruptAfter: 1 });
  const { ending, done, summary } = await runFake(other, { timeMs: 0 });
  expect([ending, done.length]).toEqual(['time', 1]);
  expect(summary.findings.all).toMatchObject([{ shrunk: { type: 'shrunk' } }]);
  expect(done[0]).toHaveProperty('until');
  expect(summary.findings.all[0]?.job).not.toHaveProperty('until');
});

slow('the time limit ends a shrink, and the failure keeps its trace (seed 1)', async () => {
  const mutants = ['vote-not-persisted'];
  const buggy = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, mutants });
  const { found } = await search({ subject: buggy, seed: '1' }, { runs: 1000 });
  const shrink = { run: found?.run ?? 0, kind: '' };
  const job = { file: '', arm: 'portfolio', seed: '1', runs: 1000, level: 0, shrink };
  const late = await perform({ ...job, until: 0 }, buggy, () => {});
  expect(late).toMatchObject({ isMinimal: false, kept: { trace: expect.any(String) } });
  expect(await perform(job, buggy, () => {})).toMatchObject({ isMinimal: true });
});

test('a campaign that another process runs is refused, until its lock is stale', async () => {
  const other = fakeCampaign(store, { runs: 10 });
  const lock = join(other.folder, 'lock');
  writeFileSync(lock, `process ${process.ppid} on ${hostname()}`);
  await expect(runFake(other)).rejects.toThrow(`in use by process ${process.ppid}`);
  utimesSync(lock, 1, 1);
  expect((await runFake(other)).ending).toBe('done');
});

test('few states are counted exactly, and many within 5 % in any order', () => {
  const states = Array.from({ length: 200_000 }, (_, index) => finish(index) >>> 0);
  const counted = (all: readonly number[]) => {
    const sample = new StateSample();
    for (let at = 0; at < all.length; at += 500) sample.take(all.slice(at, at + 1000), 0);
    return sample.count;
  };
  expect(counted(states.slice(0, 4096))).toBe(4096);
  expect(Math.abs(counted(states) / states.length - 1)).toBeLessThan(0.05);
  expect(counted(states.toReversed())).toBe(counted(states));
});
