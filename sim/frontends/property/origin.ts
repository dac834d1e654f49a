/** The test behind a counterexample. Its trace names that test, so that a fix is checked by it. */
import type * as fc from 'fast-check';
import type { Subject } from '../../load/run/index.ts';
import { goingPast, SINGLE_RUN, type Origin } from '../../pipeline/index.ts';
import { DEFAULT_RUNS, type Evidence } from './evidence.ts';
import { runContextOf, type Run } from './holds.ts';

/** What a generated value passes on to the candidates of its shrink. */
interface Generated {
  readonly test: Subject;
  /** The seeds of one value. Null if a search of `test` could exceed what the arbitrary allows. */
  readonly batch: number | null;
  readonly evidence: Evidence;
}

const generated = new WeakMap<Run, Generated>();

export function noteGenerated(value: Run, how: Generated): void {
  generated.set(value, how);
}

export function inheritOrigin(candidate: Run, value: Run): void {
  const how = generated.get(value);
  if (how !== undefined) generated.set(candidate, how);
}

export function originOfValue<T>(value: Run, details: fc.RunDetails<T>): Origin {
  const how = generated.get(value);
  if (how === undefined) return { test: runContextOf(value).written, runs: SINGLE_RUN };
  const test = asAsked(how);
  if (how.batch === null) return { test, runs: SINGLE_RUN };
  const { numRuns = DEFAULT_RUNS } = details.runConfiguration;
  // The options after `Reproduce` may have a `numRuns` that is far below the test's.
  const testRuns = how.batch * Math.max(numRuns, DEFAULT_RUNS);
  return { test, runs: how.batch * Math.max(1, details.numRuns), testRuns };
}

/**
 * A predicate may ask for only some invariants. Which ones is known once a value has passed,
 * because it may stop at the first that does not hold.
 */
function asAsked({ test, evidence }: Generated): Subject {
  const { asked, asksForAll, uses } = evidence;
  if (asksForAll || asked.size === 0 || uses.length < 2) return test;
  const checked = test.prepare('0').world.invariants.map(({ id }) => id);
  const others = checked.filter((id) => !asked.has(id));
  return others.length === 0 ? test : (goingPast(test, others) ?? test);
}
