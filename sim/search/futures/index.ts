/**
 * The `futures` strategy: it keeps each world with a new combination of facts, and plays many short
 * futures from it. So a chain of rare steps costs the sum of their odds, and not their product.
 */
import { aside, timed, type World } from '../../engine/index.ts';
import { learningRuns, type Attempts, type Lengths } from '../learning.ts';
import { readAtReplacedLeader, rivalsIn } from '../read-probe/index.ts';
import { Rng } from '../rng.ts';
import type { Played, SearchContext, SearchStrategy, Watch } from '../search-strategy.ts';
import { factsOf } from './facts.ts';
import { Player, type Position } from './player.ts';
import { Store } from './store.ts';

/** One future in this many begins in an initial world. */
const FRESH_ODDS = 50;
/** A future has up to this many moves, and one more for each new combination of facts. */
const SHORT_FUTURE = 2;
/** A store reaches few deep bugs in under 100 horizons, so no run has a middling length. */
const LENGTHS: Lengths = [
  { oneIn: 16, factor: 256 },
  { oneIn: 12, factor: 4 },
];

export const futures: SearchStrategy = {
  name: 'futures',
  source: 'multilevel splitting: short futures of worlds with new facts, in time order (Schism)',
  begin: (context) =>
    learningRuns(
      context,
      context.scope.horizon,
      (seed, events, watch) => new Explorer(context).run(new Rng(seed), events, watch),
      LENGTHS,
    ),
};

/** Where a future has ended. */
interface Ending {
  readonly position: Position;
  /** A replaced leader would answer a read, so real requests follow. */
  readonly isSuspect: boolean;
}

class Explorer {
  private readonly context: SearchContext;
  private readonly player: Player;
  private readonly store = new Store();
  private readonly asksLeader: boolean;
  private events = 0;

  constructor(context: SearchContext) {
    this.context = context;
    this.player = new Player(context);
    const { isCostlyToCopy } = context.copy(0, timed).protocol;
    this.asksLeader = context.scope.probesReads === true && isCostlyToCopy !== true;
  }

  /** Plays about `budget` events. The result is the future that fails, or the last. */
  *run(rng: Rng, budget: number, watch?: Watch): Attempts {
    // Futures count too, because nothing may be left to happen in a world.
    for (let count = 1; ; count++) {
      if (count > 1) yield;
      const { position, isSuspect } = this.future(rng);
      const repeat = (again?: Watch): Played =>
        this.judge({ position: this.player.replay(position, again), isSuspect }, again);
      let played = this.judge({ position, isSuspect });
      // A copy may behave differently, for example if two fields of a state were one object.
      if (played.violation !== null) played = repeat();
      const { events } = this;
      if (played.violation === null && events + count < budget) continue;
      return { ...(watch === undefined ? played : repeat(watch)), events };
    }
  }

  private future(rng: Rng): Ending {
    const { player, store } = this;
    const kept = rng.below(FRESH_ODDS) === 0 ? null : store.pick(rng);
    let position = kept ?? player.start(rng.bits());
    for (let left = 1 + rng.below(SHORT_FUTURE); left > 0 && player.mayGoOn(position); left--) {
      const before = position;
      position = player.play(before, rng.bits());
      this.events += position.events - before.events;
      if (position === before || !player.mayGoOn(position)) continue;
      const facts = factsOf(position.world, position.past, this.asksLeader);
      const { serves, leaders } = facts.level;
      if (store.offer(position, facts, rng)) left++;
      if (serves && leaders > 1) return { position, isSuspect: true };
    }
    return { position, isSuspect: false };
  }

  /** Ends a future with the read probe if it is suspect, or else with the end-of-run checks. */
  private judge({ position, isSuspect }: Ending, watch?: Watch): Played {
    const { world, origin, events } = position;
    const worldSeed = this.context.worldSeedOf(origin);
    const probed = isSuspect ? this.probe(world, watch) : null;
    if (probed !== null) return { events, violation: probed.violation, world: probed, worldSeed };
    return { events, violation: world.violation ?? world.finish(), world, worldSeed };
  }

  /** The world in which a real read is stale, if any. */
  private probe(suspect: World, watch?: Watch): World | null {
    const rivals = rivalsIn(suspect);
    if (rivals === null) return null;
    const world = suspect.fork(timed);
    const violation = aside(() => readAtReplacedLeader(world, rivals));
    this.events += world.eventIndex - suspect.eventIndex;
    if (violation === null) return null;
    if (watch === undefined) return world;
    const watched = suspect.fork(timed);
    watch(watched);
    readAtReplacedLeader(watched, rivals);
    return watched;
  }
}
