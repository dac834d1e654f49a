/** Real servers under the search, beside the same clusters in real time. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { search } from '../../sim/pipeline/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { processorSeconds, steppers } from '../linux/meter.ts';
import { opened } from '../linux/servers.ts';
import { failoverBench, isFailover } from './failovers.ts';
import { BUILT, costOf } from './process.ts';
import { etcdInRealTime, mariadbInRealTime } from './servers-in-real-time.ts';
import { figure, type Row } from './table.ts';

/** The measured runs include one boot, as any 64 do. */
const [WARM_UP, RUNS] = [4, 64];
const JOBS_RUNS = 128;
const LEVEL = { atMost: 1.25 };

const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0);

function keptMegabytes(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 0x10_0000 + sum(steppers().megabytes());
}

/** Returns a function that tells the processor seconds and the system calls since this call. */
function stopwatch() {
  const [seconds, { calls }] = [processorSeconds(), steppers()];
  return () => ({ seconds: processorSeconds() - seconds, calls: steppers().calls - calls });
}

async function searched(name: string, atLeast: number, baseline: string): Promise<Row[]> {
  let spent = stopwatch();
  const kept: number[] = [];
  const isWanted = (run: number) => {
    if (run + 1 === WARM_UP) spent = stopwatch();
    if (run + 1 === RUNS / 4 || run + 1 === RUNS) kept.push(keptMegabytes());
    return true;
  };
  const target = { subject: await opened(name), seed: '1' };
  const { found } = await search(target, { runs: WARM_UP + RUNS, isWanted });
  if (found !== null) throw new Error(found.violation.message);
  const [{ seconds, calls }, [early = NaN, late = NaN]] = [spent(), kept];
  return [
    {
      what: `${name}.yaml: runs per processor minute`,
      measured: (60 * RUNS) / seconds,
      goal: { atLeast },
      baseline,
      limit:
        `a run has ${figure(calls / RUNS)} system calls, with the boots after its power cuts, ` +
        'and each is a signal and two switches between processes',
    },
    {
      what: `${name}.yaml: memory after ${RUNS} runs, as a factor`,
      measured: late / early,
      goal: LEVEL,
      baseline: `${figure(early)} MB after ${RUNS / 4}`,
    },
  ];
}

/** Runs of an idle etcd cluster, which continue from a snapshot. */
async function idle(count: number, duration: string, runs: number) {
  const programs = { etcd: { run: 'etcd', count } };
  const subject = await opened('idle', JSON.stringify({ programs, duration, machine: 'mild' }));
  runScenario(subject.prepare('1'));
  const spent = stopwatch();
  for (let run = 0; run < runs; run++) runScenario(subject.prepare(String(2 + run)));
  const { seconds, calls } = spent();
  return {
    ms: (1000 * seconds) / runs,
    usPerCall: (1e6 * seconds) / calls,
    mbPerNode: sum(steppers().megabytes().slice(-count)) / count,
  };
}

async function scaled(): Promise<Row[]> {
  const usual = await idle(3, '8s', 5);
  // Every server has a tick in this time, so each is restored.
  const start = await idle(3, '101ms', 30);
  const larger = {
    'ten times the run': await idle(3, '80s', 1),
    'five times the servers': await idle(15, '8s', 1),
  };
  return [
    {
      what: 'processor ms to start three etcd servers from a snapshot, and end them',
      measured: start.ms,
      goal: { atMost: 30 },
      baseline: `${figure(usual.ms)} with 8 idle seconds`,
      limit: 'each server is forked, and the engine repeats the events of the start-up',
    },
    ...Object.entries(larger).flatMap(([name, { usPerCall, mbPerNode }]) => [
      {
        what: `etcd, ${name}: cost per call, as a factor`,
        measured: usPerCall / usual.usPerCall,
        goal: LEVEL,
        baseline: `${figure(usual.usPerCall)} µs`,
      },
      {
        what: `etcd, ${name}: memory per node, as a factor`,
        measured: mbPerNode / usual.mbPerNode,
        goal: LEVEL,
        baseline: `${figure(usual.mbPerNode)} MB`,
        limit: "this is the memory of etcd's own process; its heap has not been profiled",
      },
    ]),
  ];
}

/** Whole commands in real time, so it needs a build and two idle cores. */
function twoJobs(): Row {
  const command = [BUILT, 'search', 'scenarios/servers/etcd.yaml', '--seed', '1', '--json'];
  const cost = (runs: number, jobs: number) =>
    costOf([...command, '--runs', String(runs), '--jobs', String(jobs)], [0, 3]);
  // This fills the caches on disk, which would otherwise favour the second command.
  cost(1, 1);
  const one = cost(JOBS_RUNS, 1);
  const two = cost(JOBS_RUNS, 2);
  if (one.out !== two.out) throw new Error(`the results differ:\n${one.out}${two.out}`);
  const { runs } = JSON.parse(one.out) as { runs?: number };
  if (runs !== JOBS_RUNS) throw new Error(`the search has ended early:\n${one.out}`);
  return {
    what: 'etcd.yaml: runs per real second with two jobs, as a factor',
    measured: one.wallMs / two.wallMs,
    goal: { atLeast: 1.6 },
    baseline: `${JOBS_RUNS} runs in ${figure(one.wallMs / 1000)} s with one job`,
    limit: 'each thread starts its own servers, and V8 compiles the code again for it',
  };
}

/** `--only jobs` compares one and two jobs, and nothing else. `failovers.ts` has other names. */
export async function serversBench({
  only,
  runs,
}: {
  readonly only?: string | undefined;
  readonly runs?: string | undefined;
}): Promise<object> {
  if (only === 'jobs') return { goals: [twoJobs()] };
  if (isFailover(only)) return failoverBench(only, runs);
  const [etcd, mariadb] = [await etcdInRealTime(), await mariadbInRealTime()];
  return {
    goals: [
      ...(await searched('etcd', 120, etcd)),
      ...(await searched('mariadb-snapshot', 300, mariadb)),
      ...(await scaled()),
      twoJobs(),
    ],
  };
}
