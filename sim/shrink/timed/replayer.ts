/** Plays the candidates of a timed shrink. */
import { FINAL_CHECK, shrinkWorkOf, stepsAside, withoutValues } from '../../engine/index.ts';
import type { Observer, Violation, Work, World } from '../../engine/index.ts';
import { play, type Run } from '../../play/index.ts';
import { CHEAP_SHRINK, UNLIMITED, type Allowance } from '../allowance.ts';
import { Budget, LEAST_TRIES, Patience, removeRanges, type Limits } from '../loop/index.ts';
import { isSameKind } from '../steps/index.ts';

/** A run, and the violation that it must have. */
type Candidate = Run & { readonly violation: Violation };

export interface Attempt {
  readonly observer?: Observer;
  /** It runs to its end although the budget is spent, unless the time is over. */
  readonly isRequired?: boolean;
  /** It may be longer than `longest`. */
  readonly isAnyLength?: boolean;
  /** Its message must read like this one, apart from its values. */
  readonly like?: string;
}

export interface TimedLimits extends Limits {
  /** Default: unlimited. */
  readonly allowance?: Allowance;
  /** Called with the work so far, if many faults are left that cannot simply be removed. */
  readonly onTangled?: ((work: number) => void) | undefined;
}

/** A simpler run may reach the same violation up to this much later. */
export const SLACK_US = 500_000;

/** By this time after the last fault, most hangs have begun. */
const SHOWS_US = 15_000_000;

export class Replayer extends Budget {
  /** The events of the candidates that this thread has played. */
  events = 0;
  /** True once a candidate was skipped or interrupted. Then minimality has not been shown. */
  wasCutShort = false;
  /** The failing run needs more work than `budgets.costlyRun`. */
  isCostly = false;
  /** The work that a pass may spend without a gain; see `givesUp`. */
  maxFailedWork = Infinity;
  readonly allowance: Allowance;
  /** True once a pass has ended for either reason. */
  hasGivenUp = false;
  /** True once the allowance alone has ended a pass. */
  canGoFurther = false;
  /** A program has called `isRemoved` in the failing run. */
  hasRemovableRequests = false;
  /** If set, candidates play the quiet time after their duration only up to this time. */
  horizonUs: number | undefined;
  /** A failing candidate with more events than this is rejected. */
  longest = Infinity;
  readonly onTangled: TimedLimits['onTangled'];
  /** The failure never looked recovered, so a candidate that does is not played to its end. */
  private showsEarly = false;

  constructor(limits: TimedLimits) {
    super(limits);
    this.allowance = limits.allowance ?? UNLIMITED;
    this.onTangled = limits.onTangled;
  }

  /** Ask only with work left to do. A pass with a `share` leaves the rest to later ones. */
  mustStop(share = 1): boolean {
    const isSpent = this.work >= share * this.limit || this.interrupted();
    this.wasCutShort ||= isSpent;
    return isSpent;
  }

  /** Ask only with a candidate left to try. One that `savesFaults` may use the whole allowance. */
  givesUp({ inVain }: Patience, savesFaults = false): boolean {
    const { work, allowance } = this;
    const isHopeless = inVain > this.maxFailedWork;
    const isWasteful = !savesFaults && work > CHEAP_SHRINK && inVain > allowance.inVain;
    const isSpent = isWasteful || work > allowance.total;
    this.canGoFurther ||= isSpent && !isHopeless;
    this.hasGivenUp ||= isHopeless || isSpent;
    return isHopeless || isSpent;
  }

  /** The candidate's last world if it has the same kind of violation, and otherwise null. */
  *fails(candidate: Candidate, how: Attempt = {}): Work<World | null> {
    const { invariant } = candidate.violation;
    const lastUs = Math.max(this.horizonUs ?? Infinity, candidate.timeline?.durationUs ?? 0);
    let lookedRecovered = false as boolean;
    const hasPassed = (world: World): boolean => {
      lookedRecovered ||= hasRecovered(world, invariant);
      const isLate = !world.isStarting && world.now - world.readyAt > lastUs;
      return how.isRequired !== true && (isLate || (this.showsEarly && lookedRecovered));
    };
    const world = yield* this.play(candidate, how, hasPassed);
    if (!world?.violation || !isSameFailure(world.violation, candidate.violation, how.like))
      return null;
    if (!this.keepsFailure()) return null;
    this.showsEarly = !lookedRecovered;
    if (this.horizonUs !== undefined) this.horizonUs = world.now - world.readyAt + SLACK_US;
    return world.counters.events <= this.longest || how.isAnyLength === true ? world : null;
  }

  /** Whether the run reaches its end without any violation. */
  *passes(run: Run): Work<boolean> {
    return (yield* this.play(run, {}, () => false))?.violation === null;
  }

  /** Removes items while `fails` holds, until none can be removed or the `share` is spent. */
  *fewest<Item>(
    items: Item[],
    fails: (some: Item[]) => Work<unknown>,
    { share = 1, maxFailedTries = LEAST_TRIES } = {},
  ): Work<Item[]> {
    let kept = items;
    const patience = new Patience(this, maxFailedTries);
    yield* removeRanges(this, {
      length: () => kept.length,
      *probe([start, end]) {
        const fewer = kept.toSpliced(start, end - start);
        return (yield* fails(fewer)) ? fewer : null;
      },
      adopt(fewer: Item[]) {
        kept = fewer;
        patience.renew();
      },
      isOver: () => this.mustStop(share) || this.givesUp(patience),
      untilMinimal: true,
    });
    return kept;
  }

  /** Null if the run was interrupted, or if a rule throws, as it may on a candidate. */
  private *play(run: Run, how: Attempt, stopsAt: (world: World) => boolean): Work<World | null> {
    const { isRequired = false, observer } = how;
    let isStopped = false as boolean;
    const interrupted = () => (isStopped ||= this.mustStop(isRequired ? Infinity : 1));
    if (interrupted()) return null;
    this.replays++;
    const observers = observer ? [observer] : [];
    const world = yield* stepsAside(play(run, { observers, interrupted, stopsAt }));
    if (world === null) return null;
    this.events += world.counters.events;
    this.work += shrinkWorkOf(world);
    return isStopped && world.violation === null ? null : world;
  }
}

/** For runs that no budget limits. */
export function unlimitedReplayer(interrupted: () => boolean): Replayer {
  return new Replayer({ budget: Infinity, interrupted });
}

/** Whether a monitor that waits long for its verdict, as for a hang, has nothing to wait for. */
function hasRecovered(world: World, invariant: string): boolean {
  // It knows nothing before the end of the run.
  if (invariant === FINAL_CHECK) return false;
  const calmUs = world.now - Math.max(world.lastFaultAt, world.readyAt);
  if (world.isStarting || world.faultsPending > 0 || calmUs < SHOWS_US) return false;
  return world.watchers.find(({ id }) => id === invariant)?.monitor.overtimeUntil?.(world) === 0;
}

/** With `like`, its message must also read like that one, which a given key does not ensure. */
export function isSameFailure(one: Violation, other: Violation, like?: string): boolean {
  if (!isSameKind(one, other)) return false;
  return like === undefined || withoutValues(one.message) === withoutValues(like);
}
