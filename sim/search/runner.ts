/** Makes a run from its strategy and its seed, for a search, a property and a campaign alike. */
import type { World } from '../engine/index.ts';
import { adversary } from './adversary/index.ts';
import { withMemberChecks } from './class-runs.ts';
import { hasSeries, phases } from './phases/index.ts';
import { withReadProbe } from './read-probe/index.ts';
import { SearchContext, SHARED_SEED } from './search-strategy.ts';
import type { MakeWorld, Played, Runs, SearchStrategy, Watch } from './search-strategy.ts';
import type { Scope } from './scope.ts';
import { randomWalk } from './strategies/random-walk.ts';
import { stalls } from './strategies/stalls.ts';
import { takeover } from './strategies/takeover.ts';
import { reigns } from './reigns/index.ts';
import { turns } from './turns/index.ts';

/** The strategies whose runs the read probe follows. */
const PROBED = [phases, stalls, takeover, randomWalk];

/**
 * These have many leaders in a row, after which a correct node may back off for longer than a check
 * allows. On a class, `adversary` makes the runs of `turns`.
 */
const UNCHECKED = [reigns, turns, adversary];

/** One run of a class in this many gets the commands of a check, which cost most of a run. */
const CHECKED_ONE_IN = 3;

/** The scenario's own schedule has failed in a world, so no strategy can continue that. */
class FailedInSchedule extends Error {
  readonly played: Played;

  constructor(world: World, worldSeed: string) {
    super('the schedule has ended the run');
    this.played = { events: 0, violation: world.violation, world, worldSeed };
  }
}

interface Setting {
  readonly makeWorld: MakeWorld;
  readonly scope: Scope;
  readonly protocol?: World['protocol'] | undefined;
}

/** It keeps only what saves time, so no run depends on an earlier one. */
export class Runner {
  readonly context: SearchContext;
  private readonly prepared = new Map<SearchStrategy, Runs>();
  /** The strategies with a run that was too long for one step of the protocol. */
  private readonly long = new Set<SearchStrategy>();

  constructor({ makeWorld, scope, protocol }: Setting, seed = SHARED_SEED) {
    const makeRunning: MakeWorld = (worldSeed, strategy, timeline) => {
      const world = makeWorld(worldSeed, strategy, timeline);
      // A timeline may be the cause, so its strategy reports the run.
      if (world.violation === null || timeline !== undefined) return world;
      throw new FailedInSchedule(world, worldSeed);
    };
    this.context = new SearchContext(makeRunning, scope, seed, protocol);
  }

  run(strategy: SearchStrategy, runSeed: number, watch?: Watch): Played {
    const play = (): Played => this.play(strategy, runSeed, watch);
    // A run that is given up would show its first events twice.
    return watch === undefined ? this.inOneStep(strategy, play) : play();
  }

  /** Like `run` with a `watch`, but in one step. A run that begins again gets new notes. */
  noted<Notes extends { watch: Watch }>(
    strategy: SearchStrategy,
    runSeed: number,
    newNotes: () => Notes,
  ): { played: Played; notes: Notes } {
    return this.inOneStep(strategy, () => {
      const notes = newNotes();
      return { played: this.play(strategy, runSeed, (world) => notes.watch(world)), notes };
    });
  }

  /** Like `run`, but a long run yields regularly, so that the caller can abandon it. */
  *inSlices(strategy: SearchStrategy, runSeed: number): Generator<void, Played, void> {
    try {
      const runs = this.runsOf(strategy);
      return runs.inSlices ? yield* runs.inSlices(runSeed) : this.run(strategy, runSeed);
    } catch (error) {
      return failedInSchedule(error);
    }
  }

  private play(strategy: SearchStrategy, runSeed: number, watch?: Watch): Played {
    try {
      return this.runsOf(strategy).run(runSeed, watch);
    } catch (error) {
      return failedInSchedule(error);
    }
  }

  private inOneStep<Result>(strategy: SearchStrategy, play: () => Result): Result {
    if (this.long.has(strategy)) return play();
    return this.context.supervised(play, () => {
      this.long.add(strategy);
      this.prepared.delete(strategy);
      return play();
    });
  }

  private runsOf(strategy: SearchStrategy): Runs {
    const runs = this.prepared.get(strategy) ?? prepare(strategy, this.context);
    this.prepared.set(strategy, runs);
    return runs;
  }
}

function failedInSchedule(error: unknown): Played {
  if (error instanceof FailedInSchedule) return error.played;
  throw error;
}

function prepare(strategy: SearchStrategy, context: SearchContext): Runs {
  const { checksMembers, probesReads } = context.scope;
  const own = strategy.begin(context);
  const isChecked = checksMembers === true && !UNCHECKED.includes(strategy);
  const runs = isChecked
    ? withMemberChecks(own, context, {
        oneIn: strategy === stalls ? 1 : CHECKED_ONE_IN,
        // A correct node may need longer than a check allows to catch up with a series.
        isExempt: (runSeed) => strategy === phases && hasSeries(context, runSeed),
      })
    : own;
  return probesReads === true && PROBED.includes(strategy) ? withReadProbe(runs, context) : runs;
}
