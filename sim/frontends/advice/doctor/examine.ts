/** Runs the checks of `schism doctor` on a scenario. */
import type { Catalogue, Scenario } from '../../../scenario/index.ts';
import { Cause, causeOf } from './cause.ts';
import { clocks } from './clocks.ts';
import { fencing } from './fencing.ts';
import type { Finding } from './finding.ts';
import { idempotency } from './idempotency.ts';
import { partition } from './partition.ts';
import { VariantRunner } from './variant-runner.ts';
import { quorum } from './quorum.ts';
import { recovery } from './recovery.ts';

export interface Diagnosis {
  readonly seed: string;
  /** The six checks in a fixed order, then the cause if the original run has a violation. */
  readonly findings: readonly Finding[];
}

/**
 * Yields the findings one at a time, so that the caller can stop early. Throws `ImpossibleStep` if
 * the scenario's schedule cannot be performed.
 */
export function* findings(
  scenario: Scenario,
  catalogue: Catalogue,
  seed: string,
): Generator<Finding, void> {
  const runner = new VariantRunner(scenario, catalogue, seed);
  const cause = new Cause(runner);
  const questions = [quorum, clocks, partition, fencing, idempotency, recovery];
  for (const question of questions) yield question(runner, cause);
  if (runner.original.violated !== null) yield causeOf(runner, cause);
}
