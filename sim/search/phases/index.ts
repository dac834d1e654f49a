/** The `phases` strategies: long runs for safety, and short ones that end in a liveness check. */
import { Choices, endingIn, EventKind, eventIdentity, run, streamOf } from '../../engine/index.ts';
import type { Strategy, World } from '../../engine/index.ts';
import {
  forever,
  type Runs,
  type SearchStrategy,
  type SearchContext,
  type Watch,
} from '../search-strategy.ts';
import { Rng } from '../rng.ts';
import { driftClocks, skewClocks } from '../clocks.ts';
import { withProgressCheck } from '../strategies/liveness.ts';
import { ScopedBounds } from '../bounds.ts';
import type { Scope } from '../scope.ts';
import { Chooser } from './chooser.ts';
import { Phases } from './phases.ts';

export const phases: SearchStrategy = {
  name: 'phases',
  source: 'filters by type of message, and faults at changes of state (Schism)',
  begin: (context) => safetyRuns(context, false),
};

export const restarts: SearchStrategy = {
  name: 'restarts',
  source: 'phases, with contested elections and restarts right after a promise (Schism)',
  begin: (context) => safetyRuns(context, true),
};

function safetyRuns(context: SearchContext, aimsRestarts: boolean): Runs {
  const play = runnerOf(context, aimsRestarts);
  // The crashes are soon used up.
  const horizon = context.scope.horizon / (aimsRestarts ? 2 : 1);
  return {
    run(number, watch) {
      const { world, events } = play(number, horizon, watch);
      const violation = world.violation ?? world.finish();
      return { events, violation, world, worldSeed: context.worldSeedOf(number) };
    },
  };
}

export const phasesLiveness: SearchStrategy = {
  name: 'phases-liveness',
  source: 'phases, then a liveness check (Schism)',
  begin(context) {
    const play = runnerOf(context);
    const { horizon, drops } = context.scope;
    return {
      run(number, watch) {
        const length = 1 + new Rng(context.seedOf(number) + 1).below(horizon);
        const { world, events } = play(number, length, watch);
        const lost = drops > 0 ? loseMessages(world) : 0;
        return withProgressCheck(context, number, world, events + lost, watch);
      },
    };
  },
};

export const steady: SearchStrategy = {
  name: 'steady',
  source: 'steady work with late and repeated messages, then phases (Schism)',
  begin: (context) => steadyRuns(context, false),
};

export const steadyLiveness: SearchStrategy = {
  name: 'steady-liveness',
  source: 'steady, then a liveness check (Schism)',
  begin: (context) => steadyRuns(context, true),
};

function steadyRuns(context: SearchContext, checksProgress: boolean): Runs {
  const { horizon, operations, duplicates, drops } = context.scope;
  const scope = {
    ...widened(context.scope),
    operations: 32 * operations,
    duplicates: 8 * duplicates,
  };
  const choices = new Choices(new ScopedBounds(scope, true));
  return {
    run(number, watch) {
      const seed = context.seedOf(number);
      const chooser = new Chooser(seed, choices);
      // A world's seed fixes what its clients ask, and the shared worlds are few.
      const worldSeed = context.timedSeedOf(number);
      // Further faults would repair a recovery that is stuck.
      const faulty = checksProgress ? chooser.below(1 + chooser.below(horizon)) / 4 : horizon / 2;
      const awaitsDecision = checksProgress || chooser.percent(50);
      const plan = { steady: 3 * horizon, faulty, awaitsDecision };
      const make = (by: Strategy) => context.make(worldSeed).fork(by);
      const { world } = new Phases(chooser, context.quorum, make, { plan });
      const before = world.counters.events;
      watch?.(world);
      driftClocks(world, new Rng(~seed), scope.faults);
      const maxEvents = endingIn(world).length > 0 ? horizon : 4 * horizon;
      run(world, { untilUs: forever, maxEvents }, choices);
      const events = world.counters.events - before;
      if (!checksProgress) {
        return { events, violation: world.violation ?? world.finish(), world, worldSeed };
      }
      const lost = drops > 0 ? loseMessages(world) : 0;
      return { ...withProgressCheck(context, number, world, events + lost, watch), worldSeed };
    },
  };
}

/** Raises the budgets: progress uses up operations, and a consistent deception takes many lies. */
function widened(scope: Scope): Scope {
  const { operations, crashes, lies } = scope;
  return {
    ...scope,
    operations: 8 * operations,
    crashes: 2 * crashes,
    lies: 8 * lies,
  };
}

function runnerOf(context: SearchContext, aimsRestarts = false) {
  const choices = new Choices(new ScopedBounds(widened(context.scope), true));
  return (number: number, horizon: number, watch?: Watch) => {
    const seed = context.seedOf(number);
    const chooser = new Chooser(seed, choices);
    const { world } = new Phases(chooser, context.quorum, (by) => context.copy(number, by), {
      aimsRestarts,
    });
    const before = world.counters.events;
    watch?.(world);
    driftClocks(world, new Rng(~seed), context.scope.faults);
    if (aimsRestarts && context.scope.faults === undefined) skewClocks(world, chooser);
    // Longer runs would leave no time after their faults for end-of-run invariants.
    const longest = endingIn(world).length > 0 ? 100 : Infinity;
    const maxEvents = Math.ceil((horizon * Math.min(chooser.settings.length, longest)) / 100);
    run(world, { untilUs: forever, maxEvents }, choices);
    return { world, events: world.counters.events - before };
  };
}

/** Held messages would arrive now and repair what the protocol must recover from by itself. */
function loseMessages(world: World): number {
  const messages: string[] = [];
  world.schedule.each((event) => {
    const mayBeLost = event.kind === EventKind.message && streamOf(event) === null;
    if (mayBeLost) messages.push(eventIdentity(world, event));
  });
  const before = world.counters.events;
  for (const message of messages) {
    if (world.violation !== null) break;
    world.perform(world.scheduleFault(world.now, { kind: 'lose', message }));
  }
  return world.counters.events - before;
}
