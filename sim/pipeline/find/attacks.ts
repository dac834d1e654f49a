/** Attacks that continue a run from its wrong step. */
import type { World } from '../../engine/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { attack, isLeaderless, SearchContext, type SearchStrategy } from '../../search/index.ts';
import { shrink, type MakeWorld } from '../../search/shrink/index.ts';
import { followSteps, type Step } from '../../trace/index.ts';
import { shrinkRequestOf, type Failure } from '../failure.ts';

/** The work of a rough shrink, in events of a protocol. */
const SHRINK_WORK = 4000;

/** An attack changes leaders, and delays messages at will. */
export function canBeAttacked(world: World): boolean {
  return world.protocol.assumesSynchrony !== true && !isLeaderless(world);
}

/** Each run of this strategy performs `steps` in the world of `worldSeed`, and then attacks. */
export function attackAfter(worldSeed: string, steps: readonly Step[]): SearchStrategy {
  return {
    ...attack,
    begin: (context) => ({
      run(number, watch) {
        const world = context.make(worldSeed);
        watch?.(world);
        const events = followSteps(world, steps).performed.length;
        const { violation } = world;
        if (violation !== null) return { events, violation, world, worldSeed };
        const onward = new SearchContext(() => world.fork(), context.scope, worldSeed);
        const played = attack.begin(onward).run(number, watch);
        return { ...played, events: events + played.events, worldSeed };
      },
    }),
  };
}

/**
 * Roughly the steps that a wrong step needs, in the same world. The others have often removed its
 * danger, for example by telling all nodes who leads. Null if the run cannot be shrunk this way.
 */
export function neededSteps(failure: Failure): readonly Step[] | null {
  const { subject } = failure;
  if (subject.scenario.schedule.length > 0 || nodeKindOf(subject).runsPrograms) return null;
  const request = shrinkRequestOf(failure);
  const original = JSON.stringify(request.variant);
  const makeWorld: MakeWorld = (variant, observer) =>
    JSON.stringify(variant) === original ? request.makeWorld(variant, observer) : null;
  return shrink({ ...request, makeWorld, budget: SHRINK_WORK, isBrief: true })?.steps ?? null;
}
