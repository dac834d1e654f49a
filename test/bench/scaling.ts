/** What a second thread adds: to a search that has warmed up, and to whole commands. */
import { execSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { explorations, planSearch } from '../../sim/cli/searching/index.ts';
import { silentSession } from '../../sim/cli/terminal/index.ts';
import { BUILT, costOf } from './process.ts';

const CLEAN = 'scenarios/raft/basic-election.yaml';
const WARM_MS = 2500;
const MEASURED_MS = 5000;

const commands = {
  search: `search ${CLEAN} --runs 20000 --seed 1`,
  run: 'run scenarios/split-brain.yaml --runs 400',
  mutants: 'mutants --protocol raft --only vote-not-persisted,no-prev-check --seeds 10',
};

/** Wall-clock figures: they need an idle machine. */
export async function scalingBench(): Promise<object> {
  execSync('npm run --silent build');
  const [one, two] = [await ratesOf('1'), await ratesOf('2')];
  const whole = Object.entries(commands).map(([command, words]) => {
    const withJobs = (jobs: string) => costOf([BUILT, ...words.split(' '), '--jobs', jobs]);
    const [alone, both] = [withJobs('1'), withJobs('2')];
    const wallMs = [alone.wallMs, both.wallMs].map(Math.round);
    const cpuMs = [alone.cpuMs, both.cpuMs].map(Math.round);
    return { command, wallMs, cpuMs, timesAsFast: ratio(alone.wallMs, both.wallMs) };
  });
  const goals = [
    {
      what: 'search, two threads to one: runs/s',
      measured: ratio(two.wall, one.wall),
      goal: { atLeast: 1.9 },
      baseline: `one thread: ${Math.round(one.wall)} runs/s`,
      limit:
        `with V8's collector and compiler one thread keeps ${ratio(one.wall, one.cpu)} ` +
        `of ${availableParallelism()} cores busy, two keep ${ratio(two.wall, two.cpu)}`,
    },
    {
      what: 'search, two threads to one: runs per CPU second',
      measured: ratio(two.cpu, one.cpu),
      goal: { atLeast: 0.95 },
      baseline: `one thread: ${Math.round(one.cpu)} runs per CPU second`,
    },
  ];
  return { cores: availableParallelism(), whole, goals };
}

/** Runs in a second of the wall clock, and of processor time. */
async function ratesOf(jobs: string): Promise<{ wall: number; cpu: number }> {
  const session = silentSession([]);
  const flags = { jobs, seed: '1', strategy: 'portfolio', polish: '1' };
  const plan = await planSearch(CLEAN, flags, session);
  const blocks = explorations(plan, { first: 0, runs: Infinity }, session.io, () => false);
  const playFor = async (ms: number) => {
    let runs = 0;
    const end = performance.now() + ms;
    do runs += (await blocks.next()).value?.runs ?? 0;
    while (performance.now() < end);
    return runs;
  };
  // The second block is the worker's first.
  for (const ms of [0, 0, WARM_MS]) await playFor(ms);
  const [since, usage] = [performance.now(), process.cpuUsage()];
  const runs = await playFor(MEASURED_MS);
  const [wallMs, { user, system }] = [performance.now() - since, process.cpuUsage(usage)];
  await blocks.return();
  return { wall: (1000 * runs) / wallMs, cpu: (1e6 * runs) / (user + system) };
}

function ratio(a: number, b: number): number {
  return Number((a / b).toFixed(2));
}
