/** Whole commands for which users wait, beside another built checkout. */
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { costOf } from '../process.ts';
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

export function waitsBench({ against, only, runs }: Flags): { goals: Row[] } {
  if (against === undefined) throw new Error('name another built checkout with --against DIR');
  const jobs = only?.split(',').map(jobNamed) ?? JOBS;
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    const sides = { here: join(folder, 'here'), there: join(folder, 'there') };
    writeProject(sides.here, resolve('.'));
    writeProject(sides.there, resolve(against));
    const times = jobs.map((job) => timeRow(job, sides, Number(runs ?? job.pairs)));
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

/** The sides take turns, so that the load of the machine affects both alike. */
function timeRow(job: Job, { here, there }: Sides, count: number): Row {
  if (job.after !== undefined) for (const side of [here, there]) secondsOf(job.after, side);
  const pairs = Array.from({ length: count }, () => ({
    theirs: secondsOf(job, there),
    ours: secondsOf(job, here),
  }));
  const ours = figure(median(pairs.map((pair) => pair.ours)));
  const theirs = figure(median(pairs.map((pair) => pair.theirs)));
  return {
    what: `${job.what}: times as fast`,
    measured: median(pairs.map((pair) => pair.theirs / pair.ours)),
    goal: { atLeast: job.goal },
    baseline: `${ours} s here, ${theirs} s there`,
  };
}

function secondsOf({ args, inRealTime, code = 0 }: Job, folder: string): number {
  // In real time, a property may use idle cores, as it does for users.
  const env = inRealTime ? { SCHISM_PROPERTY_JOBS: undefined } : {};
  const { wallMs, cpuMs } = costOf(args, [code], folder, env);
  return (inRealTime ? wallMs : cpuMs) / 1000;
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
