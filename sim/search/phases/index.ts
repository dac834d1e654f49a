/** The `phases` strategy. */
import { Choices, endingIn, run } from '../../engine/index.ts';
import {
  finishRun,
  forever,
  type Runs,
  type SearchStrategy,
  type SearchContext,
  type Watch,
} from '../search-strategy.ts';
import { entryAt, Rng } from '../rng.ts';
import { skewClocks } from '../clocks.ts';
import { setConditions } from '../conditions.ts';
import { endRun } from '../strategies/end-run.ts';
import { ScopedBounds } from '../bounds.ts';
import { afterCalmPrefix, scaledLength } from '../run-length.ts';
import type { Scope } from '../scope.ts';
import { Chooser } from './chooser.ts';
import { Phases } from './phases.ts';
import { allowsSeries, Series, SERIES_REQUESTS } from './series.ts';

/**
 * `restarts` has contested elections, and restarts right after a promise. `series` has many
 * requests in a row, which make a run long.
 */
export type Variant = 'plain' | 'restarts' | 'series';

const VARIANTS: readonly Variant[] = ['plain', 'restarts', 'series'];
const VARIANT_PERCENTS = [69, 28, 3];

function variantOf(context: SearchContext, number: number): Variant {
  const ticket = new Rng(context.seedOf(number) + 6).below(100);
  return VARIANTS[entryAt(VARIANT_PERCENTS, ticket)] as Variant;
}

export function hasSeries(context: SearchContext, number: number): boolean {
  return variantOf(context, number) === 'series';
}

export const phases: SearchStrategy = {
  name: 'phases',
  source: 'filters by type of message, and faults at changes of state (Schism)',
  begin(context) {
    const runs = new Map(VARIANTS.map((variant) => [variant, phasesRuns(context, variant)]));
    return {
      run: (number, watch) => (runs.get(variantOf(context, number)) as Runs).run(number, watch),
    };
  },
};

export function phasesRuns(context: SearchContext, variant: Variant): Runs {
  const play = phasesRunner(context, variant);
  // The crashes are soon used up.
  const horizon = context.scope.horizon / (variant === 'restarts' ? 2 : 1);
  return {
    run(number, watch) {
      const { world, events } = play(number, horizon, watch);
      // A check of progress would set back a clock that `restarts` has set ahead. And a correct
      // node may need longer to catch up with a series than the check allows.
      if (variant !== 'plain') return finishRun(context, number, world, events);
      return endRun(context, number, world, events, watch);
    },
  };
}

/**
 * Raises the budgets: progress uses up operations, each type of message gets duplicates, and a
 * consistent deception takes many lies.
 */
function widened(scope: Scope, variant: Variant): Scope {
  const { operations, crashes, duplicates, lies } = scope;
  const ofSeries = variant === 'series' && operations > 0 ? SERIES_REQUESTS : 0;
  return {
    ...scope,
    operations: 8 * operations + ofSeries,
    crashes: 2 * crashes,
    duplicates: 8 * duplicates,
    lies: 8 * lies,
  };
}

/** Plays runs of `phases` up to their end, which the caller makes. */
export function phasesRunner(context: SearchContext, variant: Variant = 'plain') {
  const aimsRestarts = variant === 'restarts';
  const choices = new Choices(new ScopedBounds(widened(context.scope, variant), true));
  return (number: number, horizon: number, watch?: Watch) => {
    const seed = context.seedOf(number);
    const chooser = new Chooser(seed, choices);
    const strategy = new Phases(
      chooser,
      context.quorum,
      (by) => context.copy(number, by),
      aimsRestarts,
    );
    const { world } = strategy;
    const before = world.counters.events;
    watch?.(world);
    setConditions(world, new Rng(~seed), context.scope);
    if (aimsRestarts && context.scope.faults === undefined) skewClocks(world, chooser);
    // Longer runs would leave no time after their faults for end-of-run invariants.
    const longest = endingIn(world).length > 0 ? 100 : Infinity;
    const usual = Math.ceil((horizon * Math.min(chooser.settings.length, longest)) / 100);
    const length = afterCalmPrefix(context, number, world, scaledLength(context, number, usual));
    if (variant === 'series' && allowsSeries(world)) {
      strategy.series = new Series(new Rng(chooser.salt), world, length);
    }
    const maxEvents = strategy.series === null ? length : Infinity;
    run(world, { untilUs: forever, maxEvents }, choices);
    return { world, events: world.counters.events - before };
  };
}
