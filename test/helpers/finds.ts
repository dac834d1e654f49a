/** The budget of a test that must find a bug, so that it passes with any seed. */
import type { Violation } from '../../sim/engine/index.ts';
import { exploreBatch, type Found, type Search } from '../../sim/search/index.ts';

/** A search of ten times the mean misses its bug with one seed in 22,000, which is e to the 10. */
const MARGIN = 10;

/** The mean of 25 finds is usually right within a fifth. */
const MEASURED_FINDS = 25;

/** The runs for a bug that one run in `meanRuns` shows. The search must stop at its first find. */
export const runsToFind = (meanRuns: number): number => MARGIN * meanRuns;

interface Wanted {
  /** The measured runs for one find, rounded up. */
  readonly meanRuns: number;
  /** The search goes on after a run that violates another invariant. Default: any will do. */
  readonly violating?: readonly string[];
}

/** The first failing run. With MEASURE_MEANS=1, it also prints the value for `meanRuns`. */
export function finds(search: Search, { meanRuns, violating }: Wanted): Found {
  const runs = runsToFind(meanRuns);
  const isWanted = (violation: Violation | null): boolean =>
    violation !== null && (violating?.includes(violation.invariant) ?? true);
  if (process.env['MEASURE_MEANS'] === '1') printMean(search, isWanted, MEASURED_FINDS * runs);
  const { found } = exploreBatch(search, 0, runs, (_, violation) => isWanted(violation));
  if (found !== null) return found;
  throw new Error(
    `${runs} runs do not violate ${violating?.join(' or ') ?? 'any invariant'}, although one ` +
      `in ${meanRuns} should. The search has become weaker, or the mean is wrong: measure it ` +
      'with MEASURE_MEANS=1.',
  );
}

function printMean(
  search: Search,
  isWanted: (violation: Violation | null) => boolean,
  mostRuns: number,
): void {
  let hits = 0;
  const isLast = (_: number, violation: Violation | null): boolean =>
    isWanted(violation) && ++hits === MEASURED_FINDS;
  const { runs } = exploreBatch(search, 0, mostRuns, isLast);
  console.log(`meanRuns: ${Math.ceil(runs / hits)} (${hits} finds in ${runs} runs)`);
}

/** The first result of `attempt` that is not null. One seed in `meanSeeds` gives one. */
export function withSomeSeed<Result>(
  { meanSeeds }: { readonly meanSeeds: number },
  attempt: (seed: number) => Result | null,
): Result {
  const seeds = runsToFind(meanSeeds);
  for (let seed = 1; seed <= seeds; seed++) {
    const result = attempt(seed);
    if (result !== null) return result;
  }
  throw new Error(`None of ${seeds} seeds gives a result, although one in ${meanSeeds} should.`);
}

/** If four in five seeds succeed, most of this many fail in under one draw of 10,000. */
const VOTING_SEEDS = 31;

/** Whether more than half of the seeds succeed. It stops as soon as they have. */
export function holdsForMostSeeds(succeeds: (seed: number) => boolean): boolean {
  let successes = 0;
  for (let seed = 1; seed <= VOTING_SEEDS && 2 * successes < VOTING_SEEDS; seed++) {
    if (succeeds(seed)) successes++;
  }
  return 2 * successes > VOTING_SEEDS;
}
