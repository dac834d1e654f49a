/** The speed-up from a second thread, for a warm search and for whole commands. */
import { execFile, execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { BATCH, exploreBatch } from '../../sim/search/index.ts';
import { inOrder, type Task } from '../../sim/support/threads/index.ts';
import { BUILT, costOf } from './process.ts';

const CLEAN = 'scenarios/raft/basic-election.yaml';
const LONG_TRACE = 'out/bench-late.msgpack';
const WARM_MS = 10_000;
const MEASURED_MS = 5000;
const ROUNDS = 3;

/** Runs of a part. Whole blocks are too long to be counted over a few seconds. */
const PART = 64;

const commands = {
  run: 'run scenarios/split-brain.yaml --runs 250',
  mutants: 'mutants --protocol raft --only quorum-half --seeds 40',
  shrink: `shrink ${LONG_TRACE}`,
};

/** @public Every part has the same runs, so that one thread and two get equal work. */
export const task: Task<null, number> = {
  module: 'test/bench/scaling.ts',
  open() {
    const search = searchOf(subject(readFileSync(CLEAN, 'utf8')), { seed: '1' });
    return () => exploreBatch(search, BATCH, BATCH + PART).runs;
  },
};

/** Wall-clock figures: they need an idle machine. */
export async function scalingBench(): Promise<object> {
  execSync('npm run --silent build');
  costOf([BUILT, 'run', 'test/examples/late.yaml', '--no-html', '--out', LONG_TRACE], [1]);
  let one: Rates = { wall: 0, cpu: 0 };
  let [two, apart] = [one, 0];
  for (let round = 0; round < ROUNDS; round++) {
    one = faster(one, await ratesOfProcess(1));
    two = faster(two, await ratesOfProcess(2));
    const [first, second] = await Promise.all([ratesOfProcess(1), ratesOfProcess(1)]);
    apart = Math.max(apart, first.wall + second.wall);
  }
  const processes = ratio(apart, one.wall);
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
      baseline: `one thread: ${Math.round(one.wall)} runs/s; two processes: ${processes}`,
      limit: `two processes, which share only the machine, do ${processes} times as much`,
    },
    {
      what: 'search, two threads to one: runs per CPU second',
      measured: ratio(two.cpu, one.cpu),
      goal: { atLeast: 0.95 },
      baseline: `one thread: ${Math.round(one.cpu)} runs per CPU second`,
      limit: 'each thread compiles the engine for itself; the cores share their caches',
    },
  ];
  return { cores: availableParallelism(), whole, goals };
}

/** Runs in a second of the wall clock, and of processor time. */
type Rates = Readonly<Record<'wall' | 'cpu', number>>;

function faster(one: Rates, other: Rates): Rates {
  return one.wall > other.wall ? one : other;
}

async function ratesOfProcess(threads: number): Promise<Rates> {
  const module = JSON.stringify(import.meta.url);
  const script = `import(${module}).then(({ ratesOf }) => ratesOf(${threads}))
    .then(JSON.stringify).then(console.log)`;
  const args = [...process.execArgv, '--eval', script];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as Rates;
}

/** @public Called in a process of its own. */
export async function ratesOf(threads: number): Promise<Rates> {
  const parts = inOrder(task, null, { count: Infinity, jobs: { threads, isLazy: false } });
  const playFor = async (ms: number) => {
    let runs = 0;
    const end = performance.now() + ms;
    do runs += (await parts.next()).value ?? 0;
    while (performance.now() < end);
    return runs;
  };
  // The second part is the worker's first.
  for (const ms of [0, 0, WARM_MS]) await playFor(ms);
  const [since, usage] = [performance.now(), process.cpuUsage()];
  const runs = await playFor(MEASURED_MS);
  const [wallMs, { user, system }] = [performance.now() - since, process.cpuUsage(usage)];
  await parts.return();
  return { wall: (1000 * runs) / wallMs, cpu: (1e6 * runs) / (user + system) };
}

function ratio(a: number, b: number): number {
  return Number((a / b).toFixed(2));
}
