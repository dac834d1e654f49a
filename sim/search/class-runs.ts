/** Which runs of a class get the commands of a check of progress. Any strategy's runs may. */
import { UnderSearch, type World } from '../engine/index.ts';
import type { BehaviourName } from '../faults/index.ts';
import {
  availableNodes,
  checkProgress,
  defaultLiveness,
  drawPlan,
  FreshCluster,
  isMemberCheck,
  passesCheck,
  promisesQuorum,
  type Check,
  type Plan,
} from '../progress/index.ts';
import { Rng } from './rng.ts';
import {
  forever,
  type Played,
  type Runs,
  type SearchContext,
  type Watch,
} from './search-strategy.ts';

interface Odds {
  /** One run in this many is checked. */
  readonly oneIn: number;
  readonly isExempt: (runSeed: number) => boolean;
}

/** Ends some of these runs with the checks of a class. */
export function withMemberChecks(runs: Runs, context: SearchContext, odds: Odds): Runs {
  const { scope } = context;
  const { oneIn, isExempt } = odds;
  const calm = { faults: [], durationUs: forever, isCalm: true };
  const fresh = new FreshCluster(() => context.withTimeline(context.worldSeedOf(0), calm));
  const checked = (played: Played, number: number, watch?: Watch): Played => {
    const rng = new Rng(context.seedOf(number) + 2);
    const { world, victim } = played;
    if (rng.below(oneIn) > 0 || world.correctNodes.length < world.nodes.length) return played;
    if (isExempt(number) || !canContinue(played)) return played;
    if (availableNodes(world).length < world.nodes.length && !promisesQuorum(world)) return played;
    const wish = { hasPhase: false, asksMembers: true, victim };
    const plan = drawPlan(world, scope, rng, wish);
    return checkProgress(played, { scope, plan, fresh }, watch);
  };
  const inSlices = runs.inSlices?.bind(runs);
  return {
    run: (number, watch) => checked(runs.run(number, watch), number, watch),
    ...(inSlices && {
      *inSlices(number: number, watch?: Watch) {
        const played = yield* inSlices(number, watch);
        const checkNow = (): Played => checked(played, number, watch);
        // A check that is given up would show its first events twice.
        return watch === undefined ? context.supervised(checkNow) : checkNow();
      },
    }),
  };
}

/** How a run with lies goes on during its check of progress. */
interface Lies {
  /** What the Byzantine nodes keep doing. Default: they stop. */
  readonly behaviours?: readonly BehaviourName[];
  /** The same run without its lies. */
  readonly control: () => World;
}

/**
 * The correct nodes must decide. A stall counts only if the control passes the same check with its
 * Byzantine nodes stopped, because a stall that needs no lie is for the test without lies.
 */
export function withCheckOfLies(
  context: SearchContext,
  number: number,
  played: Played,
  { behaviours, control }: Lies,
  watch?: Watch,
): Played {
  const { world } = played;
  const { scope } = context;
  if (!canContinue(played)) return played;
  const isActive = behaviours !== undefined;
  const losesMessages =
    !isActive && scope.drops > 0 && new Rng(context.seedOf(number) + 2).below(4) > 0;
  const stopped: Plan = {
    ...defaultLiveness,
    core: availableNodes(world).filter((node) => !world.isByzantine(node)),
    losses: losesMessages ? { of: 'all', seed: 0 } : undefined,
    keepsClocks: true,
    hasPhase: false,
    asksMembers: true,
    // Each node may lead one decision.
    furtherRounds: isActive ? world.nodes.length - 1 : 0,
  };
  const plan = isActive ? { ...stopped, core: availableNodes(world), behaviours } : stopped;
  const isExcused: Check['isExcused'] = ({ invariant }) =>
    isMemberCheck(invariant) && !passesCheck(control(), { scope, plan: stopped }, invariant);
  return checkProgress(played, { scope, plan, isExcused }, watch);
}

function canContinue({ world, violation }: Played): boolean {
  if (violation !== null || world.violation !== null || world.usage.ignored !== null) return false;
  const { director } = world;
  const ofSearch = director instanceof UnderSearch && !director.isOver ? 1 : 0;
  return (director?.pending ?? 0) <= ofSearch && !world.usage.isStranded;
}
