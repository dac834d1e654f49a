/** Every run ends in a check of progress. Its seed draws what happens before that. */
import { timed } from '../../engine/index.ts';
import { phasesRunner } from '../phases/index.ts';
import { Rng } from '../rng.ts';
import { finishRun, type SearchContext, type SearchStrategy } from '../search-strategy.ts';
import type { Watch } from '../search-strategy.ts';
import { mayHaveBackedOff, withProgressCheck } from './end-run.ts';
import { RandomWalk } from './random-walk.ts';
import { mayHaveLeader, playRelief, type Prefix } from './relief.ts';

type PlayPrefix = (number: number, watch?: Watch) => Prefix;

/** A protocol that repeats nothing soon falls silent, so half of its runs are shorter. */
const MOST_HALVINGS = 5;

/**
 * The shares of the runs of `stalls`. Without a leader, a node seldom has to replace another. A
 * schedule may end in a stall, which more events undo.
 */
const SHARES = { relief: 15, reliefWithoutLeader: 3, phases: 4, walk: 1, scheduleAlone: 10 };

export const stalls: SearchStrategy = {
  name: 'stalls',
  source: 'a node replaces one that dies by degrees; after the liveness mode of TigerBeetle VOPR',
  begin(context) {
    const prefixes = prefixesIn(context);
    return {
      run(number, watch) {
        const play = new Rng(context.seedOf(number) + 3).among(prefixes);
        const { world, events, victim, mayBeLong = false } = play(number, watch);
        return mayBeLong && mayHaveBackedOff(context, world)
          ? finishRun(context, number, world, events)
          : withProgressCheck(context, number, world, events, watch, { victim });
      },
    };
  },
};

/** Each is listed as often as its share says. */
function prefixesIn(context: SearchContext): PlayPrefix[] {
  const start = context.copy(0, timed);
  const hasSchedule = start.eventIndex >= 0;
  const relief: PlayPrefix = (number, watch) => playRelief(context, number, watch);
  const reliefs = mayHaveLeader(start) ? SHARES.relief : SHARES.reliefWithoutLeader;
  const shares: [PlayPrefix, number][] = [
    // A relief is written for protocols and classes whose nodes do not lie.
    [relief, start.adversary === null && context.scope.topology === undefined ? reliefs : 0],
    [phasesIn(context), SHARES.phases],
    [walksIn(context), SHARES.walk],
    [scheduleAlone(context), hasSchedule ? SHARES.scheduleAlone : 0],
  ];
  return shares.flatMap(([play, share]) => Array.from({ length: share }, () => play));
}

function walksIn(context: SearchContext): PlayPrefix {
  return (number, watch) => {
    const world = context.copy(number, new RandomWalk(context.seedOf(number)));
    watch?.(world);
    return { world, events: context.play(world).events };
  };
}

function phasesIn(context: SearchContext): PlayPrefix {
  const play = phasesRunner(context);
  const { horizon, hasFewLosses = false } = context.scope;
  return (number, watch) => {
    const rng = new Rng(context.seedOf(number) + 1);
    const length = 1 + rng.below(horizon);
    const halvings = hasFewLosses && rng.below(2) === 0 ? rng.below(MOST_HALVINGS + 1) : 0;
    return play(number, length >> halvings, watch);
  };
}

function scheduleAlone(context: SearchContext): PlayPrefix {
  return (number, watch) => {
    const world = context.copy(number, timed);
    watch?.(world);
    return { world, events: 0 };
  };
}
