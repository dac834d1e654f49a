/** The strategies whose every run ends in a check of progress. They differ in the run before it. */
import { timed } from '../../engine/index.ts';
import { phasesRunner } from '../phases/index.ts';
import { defaultLiveness, type LivenessOptions } from '../../progress/index.ts';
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

export const stalls = checking(
  'stalls',
  'a node replaces one that dies by degrees; after the liveness mode of TigerBeetle VOPR',
  (context) => {
    const start = context.copy(0, timed);
    const hasSchedule = start.eventIndex >= 0;
    const relief: PlayPrefix = (number, watch) => playRelief(context, number, watch);
    const shares: [PlayPrefix, number][] = [
      [relief, mayHaveLeader(start) ? SHARES.relief : SHARES.reliefWithoutLeader],
      [phasesIn(context), SHARES.phases],
      [walksIn(context), SHARES.walk],
      [scheduleAlone(context), hasSchedule ? SHARES.scheduleAlone : 0],
    ];
    const tickets = shares.flatMap(([play, share]) => Array.from({ length: share }, () => play));
    return (number, watch) => {
      const ticket = new Rng(context.seedOf(number) + 3).below(tickets.length);
      return (tickets[ticket] as PlayPrefix)(number, watch);
    };
  },
);

/** Only the runs of `stalls` that begin with a random walk. */
export function livenessStrategy(options: LivenessOptions = defaultLiveness): SearchStrategy {
  return checking('liveness', 'after the liveness mode of TigerBeetle VOPR', walksIn, options);
}

export const liveness: SearchStrategy = livenessStrategy();

/** Only those that begin with `phases`. */
export const phasesLiveness = checking(
  'phases-liveness',
  'phases, then a liveness check (Schism)',
  phasesIn,
);

export function isOfStalls(strategy: SearchStrategy): boolean {
  return strategy === stalls || strategy === liveness || strategy === phasesLiveness;
}

function checking(
  name: string,
  source: string,
  prefixesIn: (context: SearchContext) => PlayPrefix,
  { boundUs, requests }: LivenessOptions = defaultLiveness,
): SearchStrategy {
  return {
    name,
    source,
    begin(context) {
      const play = prefixesIn(context);
      return {
        run(number, watch) {
          const { world, events, victim, mayBeLong = false } = play(number, watch);
          return mayBeLong && mayHaveBackedOff(context, world)
            ? finishRun(context, number, world, events)
            : withProgressCheck(context, number, world, events, watch, {
                boundUs,
                requests,
                victim,
              });
        },
      };
    },
  };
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
