/** Whole commands for which users wait, beside another built checkout. */
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { costOf, costOfAsync } from '../process.ts';
import { figure, median, type Row } from '../table.ts';
import { JOBS, LONG_RUN, LONG_TRACE, writeProject, type Job } from './jobs.ts';

interface Flags {
  readonly against?: string;
  /** The names of jobs, with commas. */
  readonly only?: string;
  /** How often each job is measured on each side. */
  readonly runs?: string;
}

/** The folders of the two projects. */
interface Sides {
  readonly here: string;
  readonly there: string;
}

/** The seconds of one job on both sides. */
interface Pair {
  readonly ours: number;
  readonly theirs: number;
}

export async function waitsBench({ against, only, runs }: Flags): Promise<{ goals: Row[] }> {
  if (against === undefined) throw new Error('name another built checkout with --against DIR');
  const jobs = only?.split(',').map(jobNamed) ?? JOBS;
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    const sides = { here: join(folder, 'here'), there: join(folder, 'there') };
    writeProject(sides.here, resolve('.'));
    writeProject(sides.there, resolve(against));
    const times: Row[] = [];
    for (const job of jobs) times.push(await timeRow(job, sides, Number(runs ?? job.pairs)));
    return { goals: jobs.includes(LONG_RUN) ? [...times, sizeRow(sides)] : times };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function jobNamed(name: string): Job {
  const job = JOBS.find((one) => one.name === name);
  if (job !== undefined) return job;
  throw new Error(`no such job: ${name}; there are: ${JOBS.map((one) => one.name).join(', ')}`);
}

async function timeRow(job: Job, sides: Sides, count: number): Promise<Row> {
  if (job.after !== undefined) await processorPair(job.after, sides);
  const pairs: Pair[] = [];
  while (pairs.length < count) {
    pairs.push(job.inRealTime ? realPair(job, sides) : await processorPair(job, sides));
  }
  const ours = figure(median(pairs.map((pair) => pair.ours)));
  const theirs = figure(median(pairs.map((pair) => pair.theirs)));
  return {
    what: `${job.what}: times as fast`,
    measured: median(pairs.map((pair) => pair.theirs / pair.ours)),
    goal: { atLeast: job.goal },
    baseline: `${ours} s here, ${theirs} s there`,
  };
}

/** Both sides run at the same time, so that the load of the machine affects them alike. */
async function processorPair({ args, code = 0 }: Job, { here, there }: Sides): Promise<Pair> {
  const secondsIn = async (folder: string): Promise<number> =>
    (await costOfAsync(args, [code], folder)).cpuMs / 1000;
  const [ours, theirs] = await Promise.all([secondsIn(here), secondsIn(there)]);
  return { ours, theirs };
}

/** The sides take turns, and a property may use idle cores, as it does for users. */
function realPair({ args, code = 0 }: Job, { here, there }: Sides): Pair {
  const secondsIn = (folder: string): number =>
    costOf(args, [code], folder, { SCHISM_PROPERTY_JOBS: undefined }).wallMs / 1000;
  return { theirs: secondsIn(there), ours: secondsIn(here) };
}

function sizeRow({ here, there }: Sides): Row {
  const megabytes = (folder: string): number => statSync(join(folder, LONG_TRACE)).size / 1e6;
  return {
    what: `${LONG_RUN.what}: MB of its trace`,
    measured: megabytes(here),
    goal: { atMost: 5 },
    baseline: `${figure(megabytes(there))} MB there`,
  };
}
