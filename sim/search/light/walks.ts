/** The `walks` strategy: many random walks in a light world, of which the engine repeats one. */
import { timed, unlessKnown, type WorldView } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import type { Played, Scouted, SearchContext, SearchStrategy } from '../search-strategy.ts';
import { crashes } from '../strategies/crashes.ts';
import { timelines } from '../strategies/timelines.ts';
import { randomWalk } from '../strategies/untimed.ts';
import { weightOfValue } from '../turns/weight.ts';
import { confirm } from './confirm.ts';
import { hasLightWorld, Origin } from './origin.ts';
import { stepsOf, type Plan } from './plan.ts';
import { worldForWalks } from './slow-writes.ts';
import { Walk } from './walk.ts';
import { LightWorld } from './world.ts';

/** The work of one run seed, in horizons of steps with small states. */
const HORIZONS = 24;
/** A state or message of up to this many values is small. */
const SMALL_VALUES = 12;
/** A new light world, and an event of the engine, cost about as much as this many steps. */
const STEPS_PER_WORLD = 4;
const STEPS_PER_EVENT = 16;
/**
 * With clients, or with states that begin this many times as large as small ones, a walk costs
 * nearly as much as a run of the engine. Then only one seed in `COSTLY_ODDS` scouts.
 */
const COSTLY_SIZE = 3;
const COSTLY_ODDS = 8;

export const walks: SearchStrategy = {
  name: 'walks',
  source: 'random walks that call only handlers and safety monitors; the engine confirms (Schism)',
  begin(context) {
    const world = context.copy(0, timed);
    // Nothing here decides what a Byzantine node says.
    if (!hasLightWorld(world, context.scope) || world.adversary !== null) {
      if (context.scope.faults !== undefined) return timelines.begin(context);
      return (world.protocol.assumesSynchrony === true ? crashes : randomWalk).begin(context);
    }
    const odds = world.clients.length > 0 || stateSize(world) > COSTLY_SIZE ? COSTLY_ODDS : 1;
    return {
      run(number, watch) {
        const { plan, light, from } = walkFrom(context, number);
        return { ...confirm(context, from, plan, watch), light };
      },
      scout: (number) => (context.seedOf(number) % odds === 0 ? walkFrom(context, number) : null),
    };
  },
};

interface Walked extends Scouted {
  /** That of the last walk. */
  readonly plan: Plan;
  /** The run seed in whose world it begins. */
  readonly from: number;
}

/** Walks until the engine confirms a violation, or the work is spent. */
function walkFrom(context: SearchContext, number: number): Walked {
  const { scope, quorum } = context;
  const { number: from, world: initial } = worldForWalks(context, number);
  const origin = new Origin(initial, scope);
  const rng = new Rng(~context.seedOf(number));
  const light = { walks: 0, steps: 0 };
  let plan: Plan = null;
  let failure: Played | null = null;
  let longest = -1;
  let size = 1;
  let steps = 0;
  // The size counts twice: larger states make steps slower, and their bugs are too deep for walks.
  while (failure === null && longest !== 0 && steps * size * size < HORIZONS * scope.horizon) {
    const world = new LightWorld(origin);
    const walk = new Walk(world, rng, quorum);
    walk.run();
    plan = world.plan;
    light.walks++;
    light.steps += world.length;
    steps += STEPS_PER_WORLD + world.length + walk.clientDraws;
    if (world.length > longest) {
      longest = world.length;
      size = Math.max(size, stateSize(world), messageSize(world));
    }
    if (world.status !== 'suspect') continue;
    const played = confirm(context, from, plan);
    steps += STEPS_PER_EVENT * (STEPS_PER_WORLD + played.events);
    if (unlessKnown(played.violation) !== null) failure = played;
  }
  return { light, failure, plan, from };
}

function stateSize({ nodes }: WorldView): number {
  return meanSize(nodes.map(({ state }) => state));
}

function messageSize({ plan, messages }: LightWorld): number {
  const delivered = stepsOf(plan).filter((step) => step.kind === 'message');
  return meanSize([...delivered, ...messages].map(({ message }) => message));
}

/** A small state or message has the size 1. Infinity if they are huge or cyclic. */
function meanSize(items: readonly unknown[]): number {
  const small = SMALL_VALUES * Math.max(1, items.length);
  return weightOfValue(items, HORIZONS * small) / small;
}
