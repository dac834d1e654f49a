/** What a second thread adds: to a search that has warmed up, and to whole commands. */
import { execFile, execSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { planSearch } from '../../sim/cli/searching/index.ts';
import { silentSession } from '../../sim/cli/terminal/index.ts';
import { BLOCK, exploreBatch } from '../../sim/search/index.ts';
import { inOrder, type Task } from '../../sim/threads/index.ts';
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

/** @public Every part is the same runs, so that one thread and two are given equal work. */
export const task: Task<null, number> = {
  module: 'test/bench/scaling.ts',
  async open() {
    const flags = { seed: '1', strategy: 'portfolio', polish: '1' };
    const { search } = await planSearch(CLEAN, flags, silentSession([]));
    return () => exploreBatch(search, BLOCK, BLOCK + PART).runs;
  },
};

/** Wall-clock figures: they need an idle machine. */
export async function scalingBench(): Promise<object> {
  execSync('npm run --silent build');
  costOf([BUILT, 'run', 'test/examples/late.yaml', '--no-html', '--out', LONG_TRACE], [1]);
  let [one, two, apart] = [0, 0, 0];
  for (let round = 0; round < ROUNDS; round++) {
    one = Math.max(one, await rateOfProcess(1));
    two = Math.max(two, await rateOfProcess(2));
    const [first, second] = await Promise.all([rateOfProcess(1), rateOfProcess(1)]);
    apart = Math.max(apart, first + second);
  }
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
      measured: ratio(two, one),
      goal: { atLeast: 1.9 },
      baseline: `one thread: ${Math.round(one)} runs/s; two processes: ${ratio(apart, one)}`,
      limit: `two processes, which share only the machine, do ${ratio(apart, one)} times as much`,
    },
  ];
  return { cores: availableParallelism(), whole, goals };
}

async function rateOfProcess(threads: number): Promise<number> {
  const module = JSON.stringify(import.meta.url);
  const script = `import(${module}).then(({ rateOf }) => rateOf(${threads})).then(console.log)`;
  const args = [...process.execArgv, '--eval', script];
  const env = { ...process.env, FORCE_COLOR: '0' };
  return Number((await promisify(execFile)(process.execPath, args, { env })).stdout);
}

/** @public Runs in a second of the wall clock. */
export async function rateOf(threads: number): Promise<number> {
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
  const since = performance.now();
  const rate = (1000 * (await playFor(MEASURED_MS))) / (performance.now() - since);
  await parts.return();
  return rate;
}

function ratio(a: number, b: number): number {
  return Number((a / b).toFixed(2));
}
