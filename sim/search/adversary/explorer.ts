/** Makes attempts: a few turns each, from an initial world or from a kept position. */
import { timed, type World } from '../../engine/index.ts';
import type { Attempts } from '../learning.ts';
import { confirm, Origin, type Plan } from '../light/index.ts';
import type { Played, SearchContext, Watch } from '../search-strategy.ts';
import type { Dice } from '../attack/dice.ts';
import { Knowledge } from './knowledge.ts';
import { LieFinder } from './lie-finder.ts';
import { Position } from './position.ts';
import { Store } from './store.ts';
import { drawStyle } from './style.ts';
import { Turn } from './turn.ts';

/** Some attempts are fresh and long, because the store may overlook what a flaw needs. */
const FRESH_PERCENT = 20;
const MOST_TURNS = { fresh: 10, continued: 4, kept: 11, inAll: 14 };
/**
 * Initial worlds differ in their Byzantine nodes and first draws. A new one costs as much as an
 * attempt.
 */
const MOST_ORIGINS = 64;
const ORIGINS_BYTES = 16_000_000;
/** Every change of leader may need a request at each node of a quorum. */
const REQUESTS_FACTOR = 6;
/** Large states and messages count against a run's budget, as do the engine's slower events. */
const BYTES_PER_STEP = 4000;
const STEPS_PER_EVENT = 4;
/** The forks of an attempt take time even if nothing is left to happen in its world. */
const STEPS_PER_ATTEMPT = 12;
/** With clients a step costs more, and many bugs need the strategies that run in the engine. */
const CLIENTS_FACTOR = 4;

export class Explorer {
  readonly knowledge: Knowledge;
  readonly store: Store;
  private readonly context: SearchContext;
  private readonly finder = new LieFinder();
  /** Each with the run seed of its world. */
  private readonly origins = new Map<Origin, number>();
  private originsBytes = 0;

  constructor(context: SearchContext, model: World) {
    this.context = context;
    this.knowledge = new Knowledge(model);
    this.store = new Store(this.knowledge);
  }

  /** Makes attempts for about `budget` steps. The engine performs those that fail, and the last. */
  *run(dice: Dice, budget: number, watch?: Watch): Attempts {
    const { knowledge } = this;
    knowledge.dice = dice;
    let events = 0;
    for (let attempts = 1; ; attempts++) {
      if (attempts > 1) yield;
      const { status, origin, plan } = this.attempt().world;
      const { steps, bytesRead } = knowledge;
      const overhead = attempts * STEPS_PER_ATTEMPT + bytesRead / BYTES_PER_STEP;
      const work = steps + overhead + events * STEPS_PER_EVENT;
      const spent = origin.clients === null ? work : work * CLIENTS_FACTOR;
      if (status !== 'suspect' && spent < budget) continue;
      const played = this.perform(origin, plan);
      events += played.events;
      if (played.violation === null && spent < budget) continue;
      const result = watch === undefined ? played : this.perform(origin, plan, watch);
      return { ...result, events, lightSteps: steps };
    }
  }

  private attempt(): Position {
    const { dice } = this.knowledge;
    const kept = dice.percent(FRESH_PERCENT) ? undefined : this.store.pick();
    const position = kept ?? this.start();
    const { world } = position;
    const style = drawStyle(dice);
    const turns = 1 + dice.below(kept === undefined ? MOST_TURNS.fresh : MOST_TURNS.continued);
    const lastTurn = Math.min(position.turns + turns, MOST_TURNS.inAll);
    while (position.turns < lastTurn && !world.isOver) {
      new Turn(position, this.finder, style, this.context.quorum).play();
      if (!world.isOver && position.turns <= MOST_TURNS.kept) this.store.offer(position);
    }
    world.finish();
    return position;
  }

  private start(): Position {
    const { context, knowledge, origins } = this;
    if (origins.size >= MOST_ORIGINS || this.originsBytes > ORIGINS_BYTES) {
      return Position.initial(knowledge, knowledge.dice.oneOf([...origins.keys()]));
    }
    const runSeed = knowledge.dice.bits();
    const world = context.copy(runSeed, timed);
    shareKeys(world);
    const operations = REQUESTS_FACTOR * context.scope.operations;
    const origin = new Origin(world, { ...context.scope, operations });
    const position = Position.initial(knowledge, origin);
    origins.set(origin, runSeed);
    this.originsBytes += position.measure();
    return position;
  }

  private perform(origin: Origin, plan: Plan, watch?: Watch): Played {
    return confirm(this.context, this.origins.get(origin) as number, plan, (world) => {
      watch?.(world);
      shareKeys(world);
    });
  }
}

/** The engine lets one Byzantine node sign for another only if they collude. */
function shareKeys(world: World): void {
  const nodes = world.nodeIds.filter((_, node) => world.isByzantine(node));
  if (nodes.length < 2) return;
  const fault = { kind: 'byzantine', nodes, behaviours: ['collude'], ppm: 0 };
  world.perform(world.scheduleFault(world.now, fault));
}
