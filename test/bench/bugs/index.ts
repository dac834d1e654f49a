/**
 * How soon `simulate` finds realistic bugs, beside runs of one shape and a real stress test.
 *
 * Environment: BUGS=outbox,brpop selects pairs, and BUGS=reported those from public reports;
 * BUGS_SEEDS (10); BUGS_SECONDS of processor time per search (4);
 * BUGS_FIXED_RUNS per fixed program (1000); BUGS_STRESS_SECONDS (60; 0 skips the stress test);
 * BUGS_PORT, the first of its 50 ports (21100); BUGS_AIM_RUNS (240).
 */
import { firstSeedNear } from '../../../sim/search/index.ts';
import { figure, type Row } from '../table.ts';
import { aimGoal } from './aim.ts';
import { median, openBug, searchPair, speedupOnHardest, summarize } from './measure.ts';
import type { Measured, Summary } from './measure.ts';
import type { Pair } from './pair.ts';
import { pairs } from './pairs.ts';
import { reported } from './reported/pairs.ts';
import { stress, STRESSED } from './stress.ts';

/** Consecutive seeds would share almost all of their runs. */
const SEED_STEP = 1_000_000;

export async function bugsBench(): Promise<{ goals: Row[] }> {
  const chosen = choosePairs(process.env['BUGS']);
  const seeds = setting('BUGS_SEEDS', 10, 1);
  const seconds = setting('BUGS_SECONDS', 4, 1);
  const fixed = { seed: SEED_STEP, runs: setting('BUGS_FIXED_RUNS', 1000, 12), time: '1h' };
  const stressed = await stressAll(chosen, setting('BUGS_STRESS_SECONDS', 60, 0));
  const cells = ({ found, isLowerBound, seconds }: Summary) => [
    `${found}/${seeds}`,
    `${isLowerBound ? '>' : ''}${figure(seconds)}`,
  ];
  const columns = ['found', 'CPU s'];
  console.error(`${''.padEnd(26)}${'default search'.padEnd(16)}one shape`);
  printRow('bug', [...columns, ...columns, 'fixed', 'real s']);
  const all: Measured[] = [];
  const falseAlarms: string[] = [];
  for (const pair of chosen) {
    const measured = await measure(pair, seeds, seconds);
    const { error } = await searchPair(pair, 'fixed', fixed);
    all.push(measured);
    if (error !== null) falseAlarms.push(`${pair.name} (seed ${SEED_STEP}): ${error}`);
    printRow(pair.name, [
      ...cells(measured.search),
      ...cells(measured.uniform),
      error === null ? 'passes' : 'FAILS',
      stressed.get(pair.name) ?? '',
    ]);
  }
  const aim = process.env['BUGS'] ? [] : [await aimGoal()];
  return { goals: [...goals(all, seeds, falseAlarms), ...aim] };
}

function choosePairs(list = ''): readonly Pair[] {
  if (list === '') return pairs;
  if (list === 'reported') return reported;
  const all = [...pairs, ...reported];
  return list.split(',').map((name) => {
    const pair = all.find((one) => one.name === name);
    if (pair !== undefined) return pair;
    throw new Error(`BUGS: no pair "${name}"; there are ${all.map((one) => one.name).join(', ')}`);
  });
}

function setting(name: string, usual: number, least: number): number {
  const value = Number(process.env[name] ?? usual);
  if (Number.isInteger(value) && value >= least) return value;
  throw new Error(`${name} must be a whole number, at least ${least}`);
}

/** Rows appear as they are measured, on the standard error so that `--json` stays valid. */
function printRow(name: string, cells: readonly string[]): void {
  console.error(name.padEnd(23) + cells.map((cell) => cell.padStart(8)).join(''));
}

/** All at once, because these processes mostly wait. */
async function stressAll(chosen: readonly Pair[], limit: number): Promise<Map<string, string>> {
  const some = chosen.filter(({ name }) => limit > 0 && STRESSED.includes(name));
  const results = some.map(async (pair) => {
    const seconds = await stress(pair, 'buggy', limit);
    return [pair.name, seconds === null ? `>${limit}` : figure(seconds)] as const;
  });
  return new Map(await Promise.all(results));
}

async function measure(pair: Pair, seeds: number, seconds: number): Promise<Measured> {
  const secondsToBug = await openBug(pair, seconds);
  const results = { search: [] as (number | null)[], uniform: [] as (number | null)[] };
  const sides = ['search', 'uniform'] as const;
  for (let k = 1; k <= seeds; k++) {
    // The order alternates, because the second search finds the code already warm.
    for (const side of k % 2 === 1 ? sides : sides.toReversed()) {
      // A test without a seed starts at such a one.
      const seed = firstSeedNear(k * SEED_STEP);
      results[side].push(await secondsToBug(seed, side === 'search'));
    }
  }
  return {
    pair,
    search: summarize(results.search, seconds),
    uniform: summarize(results.uniform, seconds),
  };
}

function goals(all: readonly Measured[], seeds: number, falseAlarms: readonly string[]): Row[] {
  const hardest = speedupOnHardest(all);
  const names = (some: readonly Measured[]) => some.map(({ pair }) => pair.name).join(', ');
  const missed = all.filter(({ search }) => search.found < seeds);
  const slow = all.filter(({ search }) => search.seconds >= 1);
  const baseline = all.map(({ uniform }) => uniform);
  return [
    {
      what: `bugs found with all ${seeds} seeds`,
      measured: all.length - missed.length,
      goal: { atLeast: all.length },
      baseline: `one shape: ${baseline.filter(({ found }) => found === seeds).length}`,
      limit: `missed at least once: ${names(missed)}`,
    },
    {
      what: 'CPU seconds to the find, median of the bugs',
      measured: median(all.map(({ search }) => search.seconds)),
      goal: { atMost: 1 },
      baseline: `one shape: ${figure(median(baseline.map(({ seconds }) => seconds)))}`,
      limit: `a second or more: ${names(slow)}`,
    },
    {
      what: 'times sooner on the hardest quarter, geometric mean',
      measured: hardest.factor,
      goal: { atLeast: 2 },
      baseline: 'one shape: 1',
      limit: `the hardest quarter: ${hardest.names.join(', ')}`,
    },
    {
      what: 'fixed programs that fail',
      measured: falseAlarms.length,
      goal: { atMost: 0 },
      baseline: '',
      limit: falseAlarms.join('; '),
    },
  ];
}
