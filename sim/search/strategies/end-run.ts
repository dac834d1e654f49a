/** The rule for the end of an untimed run: if the test promises liveness, the run checks it. */
import { isEventual, timed, type World } from '../../engine/index.ts';
import {
  checkProgress,
  drawPlan,
  hasIdleCheck,
  isCheckedInPhase,
  needsWholePhase,
  PROGRESS,
  type Wish,
} from '../../progress/index.ts';
import { observationOf } from '../observation.ts';
import { Rng } from '../rng.ts';
import type { Scope } from '../scope.ts';
import { finishRun, type Played, type SearchContext, type Watch } from '../search-strategy.ts';

/** After a longer time, a correct protocol's backoff may exceed the time that a check allows. */
export const LATEST_CHECK_US = 10_000_000;

/** Ends run `number`, which has had `events` events. */
export function endRun(
  context: SearchContext,
  number: number,
  world: World,
  events: number,
  watch?: Watch,
): Played {
  const isChecked =
    world.violation === null &&
    promisesLiveness(context, world) &&
    owesProgress(context) &&
    !mayHaveBackedOff(context, world) &&
    // The check may exceed a bound, after which an end-of-run violation would only warn.
    world.fork(timed).finish() === null;
  return isChecked
    ? withProgressCheck(context, number, world, events, watch)
    : finishRun(context, number, world, events);
}

/** Continues run `number` with a check of progress. `world` is its world after `events` events. */
export function withProgressCheck(
  context: SearchContext,
  number: number,
  world: World,
  events: number,
  watch?: Watch,
  wish: Omit<Wish, 'hasPhase'> = {},
): Played {
  const { scope } = context;
  const played = {
    events,
    violation: world.violation,
    world,
    worldSeed: context.worldSeedOf(number),
  };
  if (world.violation !== null) return played;
  // A class that has no other check gets its commands from `withMemberChecks`.
  if (!hasPhase(scope, world))
    return { ...finishRun(context, number, world, events), victim: wish.victim };
  const rng = new Rng(~context.seedOf(number));
  return checkProgress(
    played,
    { scope, plan: drawPlan(world, scope, rng, { ...wish, hasPhase: true }) },
    watch,
  );
}

function hasPhase({ checksProgress = true, checksMembers = false }: Scope, world: World): boolean {
  const { invariants } = world.config;
  if (checksProgress || !invariants.some(isEventual) || invariants.some(isCheckedInPhase))
    return true;
  return !checksMembers && hasIdleCheck(world);
}

/** A liveness check crashes nodes and ends all faults, which a fault model or timeline forbids. */
export function owesProgress(context: SearchContext): boolean {
  const { config, adversary, faultsPending } = context.copy(0, timed);
  // The search itself counts as one pending fault.
  if (context.scope.faults !== undefined || faultsPending !== 1) return false;
  return config.invariants.some(
    (one) =>
      isEventual(one) && (adversary === null || one.correctOnly === true || needsWholePhase(one)),
  );
}

/**
 * Whether the test itself has asked for liveness. A built-in protocol has one such invariant among
 * many of safety, and `stalls` gives that a share of the runs.
 */
function promisesLiveness({ scope }: SearchContext, { config, protocol }: World): boolean {
  // Without a scenario nothing says what is promised. Programs check liveness in timed runs.
  if (scope.checksProgress === undefined || scope.topology !== undefined) return false;
  const eventual = config.invariants.filter(isCheckedInPhase);
  if (eventual.length === 0) return false;
  // Besides the checks of its members, a class has only those that its test names.
  if (protocol.isClass === true || eventual.length === config.invariants.length) return true;
  return eventual.some((one) => needsWholePhase(one) || one.id === PROGRESS);
}

/**
 * Some strategies go past the last epoch of the scope, and timeouts may double with each. The
 * checks of a class's members allow for that, but the others do not.
 */
export function mayHaveBackedOff({ scope }: SearchContext, world: World): boolean {
  if (world.now <= LATEST_CHECK_US) return false;
  return world.correctNodes.some(
    ({ index }) => (observationOf(world, index)?.epoch ?? 0) > scope.maxEpoch,
  );
}
