/** Attacks that continue a run from its wrong step. */
import { nodeKindOf } from '../../scenario/index.ts';
import { attack, SearchContext } from '../../search/index.ts';
import { isLeaderless } from '../../faults/index.ts';
import type { SearchStrategy } from '../../search/index.ts';
import { followSteps, type Step } from '../../trace/index.ts';
import { begin, type Failure } from '../../play/index.ts';
import { limitsLateness, roughlyNeededSteps } from '../../shrink/index.ts';

/** The attacks after the run of a wrong step. Those after its shrunk run are cheaper. */
const ATTACKS = { whole: 8, shrunk: 24 };
/** The work of a rough shrink, in events of a protocol. */
const SHRINK_WORK = 4000;

export type Effort = 'brief' | 'thorough';

/** The strategy of each attack after `wrong`. Only a thorough series also shrinks that run. */
export function* attacksAfter(wrong: Failure, effort: Effort): Generator<SearchStrategy, void> {
  const { subject, seed } = wrong;
  // An attack delays messages at will, and changes leaders.
  if (limitsLateness(subject) || wrong.timeline !== undefined) return;
  const { world, steps: scripted } = begin(subject, seed);
  if (isLeaderless(world)) return;
  const whole = wrong.steps.slice(scripted.length);
  for (let left = ATTACKS.whole; left > 0; left--) yield attackAfter(seed, whole);
  if (effort === 'brief') return;
  const shrunk = neededSteps(wrong) ?? whole;
  for (let left = ATTACKS.shrunk; left > 0; left--) yield attackAfter(seed, shrunk);
}

/** Each run of this strategy performs `steps` in the world of `worldSeed`, and then attacks. */
function attackAfter(worldSeed: string, steps: readonly Step[]): SearchStrategy {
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
function neededSteps(failure: Failure): readonly Step[] | null {
  const { subject } = failure;
  if (subject.scenario.schedule.length > 0 || nodeKindOf(subject).runsPrograms) return null;
  return roughlyNeededSteps(failure, SHRINK_WORK);
}
