/** How often the interval of ten runs holds the figure of a large pool of runs. */
import { shownInterval } from '../../sim/trace/metrics/index.ts';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { FIGURES, Samples, type Summary } from '../../sim/cli/run/study/figures.ts';
import { pointsOf, textAt } from '../../sim/cli/run/study/points.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { Meter, type RunFigures } from '../../sim/trace/metrics/index.ts';
import type { Row } from './table.ts';

const POOL = 200;
const RUNS = 10;
const TRIALS = 1000;

/** A shipped study, the values of `--set`, and the first seed. */
type Case = readonly [study: string, settings: readonly string[], seed: number];

const PARTITIONS = 'network_assumptions.partition_probability';

const CASES: readonly Case[] = [
  ['availability', [`${PARTITIONS}=0.1`], 1],
  ['availability', [`${PARTITIONS}=0.9`, 'duration=15s'], 1],
  ['availability', [`${PARTITIONS}=0.1`, 'duration=15s', 'protocol=multi-paxos'], 1],
  ['load', ['workload.arrivals.per_second=125'], 1],
  ['failover', ['options.election_timeout_ms=[150,155]'], 1],
  ['failover', ['options.election_timeout_ms=[150,200]'], 1],
  ['messages', [], 1],
  // The intervals were not designed on these.
  [
    'availability',
    ['protocol=pbft', 'cluster_config.nodes=4', 'duration=12s', 'retry.max_attempts=1'],
    5001,
  ],
  ['load', ['protocol=multi-paxos', 'workload.arrivals.per_second=100', 'duration=5s'], 6001],
  [
    'messages',
    [
      'workload.clients=3',
      'network_assumptions.loss=0.01',
      "faults=[{ at: 1s, crash: '{leader}' }]",
    ],
    7001,
  ],
  ['availability', [`${PARTITIONS}=0.03`, 'duration=12s'], 8001],
];

export function intervalsBench(): { goals: Row[] } {
  return { goals: CASES.flatMap((one) => coverageOf([one[0], ...one[1]].join(' '), poolOf(one))) };
}

function poolOf([study, settings, seed]: Case): RunFigures[] {
  const [point = []] = pointsOf(settings, []);
  const scenario = subject(textAt(point, readFileSync(`scenarios/studies/${study}.yaml`, 'utf8')));
  return Array.from({ length: POOL }, (_, i) => {
    const meter = new Meter();
    runScenario(scenario.prepare(String(seed + i)), { observers: [meter] });
    return meter.figures();
  });
}

/** Trials draw with replacement, so the pool's own figure is their true value. */
function coverageOf(title: string, pool: readonly RunFigures[]): Row[] {
  const truths = estimatesOf(pool);
  const draw = fc.array(fc.constantFrom(...pool), { minLength: RUNS, maxLength: RUNS });
  const trials = fc.sample(fc.noBias(draw), { seed: 1, numRuns: TRIALS }).map(estimatesOf);
  return FIGURES.flatMap(({ name }) => {
    const truth = truths[name]?.value ?? NaN;
    const printed = trials.flatMap((trial) => {
      const { low, high } = shownInterval(trial[name] ?? null);
      return low === null || high === null ? [] : { low, high };
    });
    if (printed.length === 0) return [];
    const held = printed.filter(({ low, high }) => low <= truth && truth <= high);
    return {
      what: `${title}: intervals that hold ${name}, %`,
      measured: (100 * held.length) / printed.length,
      goal: { atLeast: 90 },
      baseline: `printed in ${printed.length} of ${TRIALS} trials`,
      limit: 'ten runs can miss a rare event that moves the figure',
    };
  });
}

function estimatesOf(runs: readonly RunFigures[]): Summary['estimates'] {
  const samples = new Samples();
  for (const run of runs) samples.add(run);
  return samples.summary().estimates;
}
