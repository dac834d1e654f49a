/** One run of `turns`: attempts of a few turns each, from the initial world or a kept one. */
import type { Attempts } from '../learning.ts';
import type { Rng } from '../rng.ts';
import type { Played, SearchContext, Watch } from '../search-strategy.ts';
import { LATEST_CHECK_US, owesProgress, withProgressCheck } from '../strategies/end-run.ts';
import { Player, type Position } from './player.ts';
import { Store } from './store.ts';
import { drawStyle } from './style.ts';

/** One attempt in this many begins in the initial world. */
const FRESH_ODDS = 6;
/** The most turns of an attempt. One fresh attempt in `LONG_ODDS` is long. */
const SHORT_ATTEMPT = 3;
const LONG_ATTEMPT = 10;
const LONG_ODDS = 8;
/** A world is kept only after at most this many turns. */
const DEEPEST_KEPT = 20;

/** Features count against a run's budget, or large states would take the other strategies' time. */
const FEATURES_PER_EVENT = 32;

/** Liveness checks get one event in this many. */
const CHECK_SHARE = 5;

export class Explorer {
  private readonly context: SearchContext;
  private readonly player: Player;
  private readonly store = new Store();
  private readonly checksProgress: boolean;
  /** The events of all attempts so far, and those of liveness checks among them. */
  private events = 0;
  private checkEvents: number;

  constructor(context: SearchContext) {
    this.context = context;
    this.player = new Player(context);
    this.checksProgress = owesProgress(context);
    // No check comes before the store has some rare states.
    this.checkEvents = context.scope.horizon;
  }

  /** Makes attempts for about `budget` events. The result is the one that fails, or the last. */
  *run(rng: Rng, budget: number, watch?: Watch): Attempts {
    for (let attempts = 1; ; attempts++) {
      if (attempts > 1) yield;
      const position = this.attempt(rng);
      const checkSeed = this.isCheckDue(position) ? rng.bits() : null;
      const repeat = (again?: Watch): Played =>
        this.judge(this.player.replay(position, again), checkSeed, again);
      let played = this.judge(position, checkSeed);
      const checkEvents = played.events - position.events;
      this.checkEvents += checkEvents;
      this.events += checkEvents;
      // A copy may behave differently, for example if two fields of a state were one object.
      if (played.violation !== null) played = repeat();
      const { events } = this;
      // Attempts count too, because nothing may be left to happen in a world.
      const spent = events + attempts + this.store.counted / FEATURES_PER_EVENT;
      if (played.violation === null && spent < budget) continue;
      return { ...(watch === undefined ? played : repeat(watch)), events };
    }
  }

  private attempt(rng: Rng): Position {
    const { player, store } = this;
    const kept = rng.below(FRESH_ODDS) === 0 ? null : store.pick(rng);
    const length =
      kept === null && rng.below(LONG_ODDS) === 0 ? LONG_ATTEMPT : 1 + rng.below(SHORT_ATTEMPT);
    const style = drawStyle(rng);
    let position = kept ?? player.start(rng.bits());
    for (let left = length; left > 0 && player.mayGoOn(position); left--) {
      const { events } = position;
      position = player.play(position, { seed: rng.bits(), style });
      const isWorthKeeping = position.events > events && position.turns.length <= DEEPEST_KEPT;
      if (isWorthKeeping && player.mayGoOn(position)) store.offer(position, rng);
    }
    this.events += position.events - (kept?.events ?? 0);
    return position;
  }

  /** Ends an attempt with the end-of-run checks, after a liveness check if it has a seed. */
  private judge(
    { world, origin, events }: Position,
    checkSeed: number | null,
    watch?: Watch,
  ): Played {
    const { context } = this;
    const worldSeed = context.worldSeedOf(origin);
    if (checkSeed === null) {
      return { events, violation: world.violation ?? world.finish(), world, worldSeed };
    }
    return { ...withProgressCheck(context, checkSeed, world, events, watch), worldSeed };
  }

  private isCheckDue({ world, events }: Position): boolean {
    const isEarly = events <= this.context.scope.horizon && world.now <= LATEST_CHECK_US;
    return this.checksProgress && isEarly && this.checkEvents * CHECK_SHARE < this.events;
  }
}
