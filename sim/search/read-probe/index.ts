/**
 * The read probe. A stale leader harms only a client that reads there at the wrong moment, which
 * few runs have. So after a run that has passed, the probe returns to that moment and reads.
 */
import { aside, timed, type World } from '../../engine/index.ts';
import { followSteps } from '../../trace/index.ts';
import { StepNotes } from '../record.ts';
import type { Played, Runs, SearchContext, Watch } from '../search-strategy.ts';
import { readAtReplacedLeader } from './real-read.ts';
import { LeaderWatch, rivalsIn, type Rivals } from './suspicion.ts';

export { LINEARIZABLE, readAtReplacedLeader } from './real-read.ts';
export { readsAnswered, rivalsIn } from './suspicion.ts';

/** A class cannot be copied cheaply, so only the end of one run in this many is probed. */
const CLASS_ONE_IN = 4;

/** A run that the probe has made fail, and how to show it to a watcher. */
type Probed = Played & { readonly show?: (watch: Watch) => Played };

/** For a strategy whose runs are untimed. */
export function withReadProbe(runs: Runs, context: SearchContext): Runs {
  const { isCostlyToCopy } = context.copy(0, timed).protocol;
  const probed = isCostlyToCopy === true ? probedAtEnd : probedOnSuspicion;
  return {
    ...runs,
    run(number, watch) {
      const { show, ...played } = probed(runs, context, number);
      if (watch === undefined) return played;
      // Only now is it known whether the probe belongs to the run.
      return show?.(watch) ?? runs.run(number, watch);
    },
  };
}

function probedOnSuspicion(runs: Runs, context: SearchContext, number: number): Probed {
  const leaders = new LeaderWatch();
  const played = runs.run(number, (world) => {
    leaders.follow(world);
    world.observer = leaders;
  });
  const { suspicion } = leaders;
  if (played.violation !== null || suspicion === null) return played;
  const notes = new StepNotes();
  runs.run(number, (world) => notes.watch(world));
  return probedFrom(played, suspicion, (watch) => {
    const world = context.make(played.worldSeed);
    watch?.(world);
    followSteps(world, notes.steps.slice(0, suspicion.events));
    return world;
  });
}

function probedAtEnd(runs: Runs, context: SearchContext, number: number): Probed {
  const played = runs.run(number);
  const isDrawn = (context.seedOf(number) >>> 0) % CLASS_ONE_IN === 0;
  const rivals = isDrawn && played.violation === null ? rivalsIn(played.world) : null;
  if (rivals === null) return played;
  return probedFrom(played, rivals, (watch) => {
    const world = (watch ? runs.run(number, watch) : played).world.fork(timed);
    watch?.(world);
    return world;
  });
}

/**
 * The run with the stale read if there is one, and otherwise `passed`. `reach` makes a new world in
 * which the rivals both lead.
 */
function probedFrom(passed: Played, rivals: Rivals, reach: (watch?: Watch) => World): Probed {
  const { worldSeed, events } = passed;
  const show = (watch?: Watch): Played => {
    const world = reach(watch);
    return { events, violation: readAtReplacedLeader(world, rivals), world, worldSeed };
  };
  const probed = aside(show);
  return probed?.violation ? { ...probed, show } : passed;
}
