/** Runs the candidates of a timed shrink. Its shrinkers share this loop and its budget. */
import { withoutValues, type Observer, type Violation, type World } from '../engine/index.ts';
import { isSameKind, rangesToRemove } from './steps/index.ts';
import {
  costOf,
  play,
  type Cost,
  type Failure,
  type Played,
  type Shortcuts,
  type Work,
} from '../play/index.ts';
import { UNLIMITED, type Allowance } from './allowance.ts';
import type { Candidate, Lookahead } from './lookahead.ts';
import { Patience } from './patience.ts';

export interface Attempt {
  readonly observer?: Observer;
  /** It runs to its end although the budget is spent, unless the time is over. */
  readonly isRequired?: boolean;
  /** It may be longer than `longest`. */
  readonly isAnyLength?: boolean;
  /** Its message must read like this one, apart from its values. */
  readonly like?: string;
  /** The candidates that follow if it passes. With them, `observer` may miss a run that passes. */
  readonly next?: Iterable<Candidate> | undefined;
}

/** A simpler run may reach the same violation up to this much later. */
export const SLACK_US = 500_000;

/** The tries in a row that may remove nothing from a list, however costly they are. */
const MAX_FAILED_REMOVALS = 12;

/** Tests a part of a list. `next` has the parts that follow if the run with this one passes. */
type ListTest<Item> = (some: Item[], next: Iterable<Item[]>) => Work<unknown>;

export class Replayer {
  replays = 0;
  events = 0;
  work = 0;
  /** True once a candidate was skipped or interrupted. Then minimality has not been shown. */
  wasCutShort = false;
  /** The failing run needs more work than `budgets.costlyRun`. */
  isCostly = false;
  /** The work that a pass may spend without a gain; see `Patience`. */
  maxFailedWork = Infinity;
  allowance: Allowance = UNLIMITED;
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
  /** Called with the work so far, if many faults are left that cannot simply be removed. */
  onTangled: ((work: number) => void) | undefined;
  readonly isOutOfTime: () => boolean;
  /** The failure never looked recovered, so a candidate that does is not played to its end. */
  private showsEarly = false;
  /** The work that all candidates together may do. */
  private readonly budget: number;
  private readonly lookahead: Lookahead | undefined;

  constructor(budget: number, isOutOfTime: () => boolean, lookahead?: Lookahead) {
    this.budget = budget;
    this.isOutOfTime = isOutOfTime;
    this.lookahead = lookahead;
  }

  /** Ask only with work left to do. A shrinker with a `share` leaves the rest to later ones. */
  mustStop(share = 1): boolean {
    const isSpent = this.work >= share * this.budget || this.isOutOfTime();
    this.wasCutShort ||= isSpent;
    return isSpent;
  }

  /** The candidate's last world if it has the same kind of violation, and otherwise null. */
  *fails(candidate: Candidate, how: Attempt = {}): Work<World | null> {
    const shortcuts = { whenRecovered: this.showsEarly, afterUs: this.horizonUs };
    const played = yield* this.run(candidate, how, how.isRequired === true ? {} : shortcuts);
    const violation = played?.world.violation;
    if (!violation || !isSameFailure(violation, candidate.violation, how.like)) return null;
    const { world, lookedRecovered } = played;
    this.showsEarly = !lookedRecovered;
    if (this.horizonUs !== undefined) this.horizonUs = world.now - world.readyAt + SLACK_US;
    return world.counters.events <= this.longest || how.isAnyLength === true ? world : null;
  }

  /** Whether the candidate reaches its end without any violation. */
  *passes(candidate: Failure): Work<boolean> {
    return (yield* this.run(candidate, {}, {}))?.world.violation === null;
  }

  /** Removes items while `fails` holds, until none can be removed or the `share` is spent. */
  *fewest<Item>(
    items: Item[],
    fails: ListTest<Item>,
    { share = 1, maxFailedTries = MAX_FAILED_REMOVALS } = {},
  ): Work<Item[]> {
    let kept = items;
    const patience = new Patience(this, maxFailedTries);
    const isOver = () => this.mustStop(share) || patience.isOver();
    const list = { length: () => kept.length, isOver, untilMinimal: true };
    /** The ranges of `kept` that are needed. The last round would try some of them again. */
    const needed = new Set<string>();
    for (const { end, size } of rangesToRemove(list)) {
      const range = `${Math.max(0, end - size)} ${end}`;
      if (needed.has(range)) continue;
      needed.add(range);
      const fewer = withoutRange(kept, end, size);
      if (!(yield* fails(fewer, laterRemovals(kept, end, size)))) continue;
      kept = fewer;
      needed.clear();
      patience.renew();
    }
    return kept;
  }

  /** Null if the run did not reach its end, or if another thread has seen it pass. */
  private *run(candidate: Candidate, how: Attempt, shortcuts: Shortcuts): Work<Played | null> {
    const { isRequired = false, next, observer } = how;
    let isStopped = false;
    const interrupted = () => (isStopped ||= this.mustStop(isRequired ? Infinity : 1));
    if (interrupted()) return null;
    this.replays++;
    if (this.lookahead !== undefined && next !== undefined) {
      const cost = yield* this.lookahead.costIfPassed(candidate, next, shortcuts, interrupted);
      if (cost !== null) {
        this.spend(cost);
        return null;
      }
    }
    const played = yield* play(candidate, shortcuts, interrupted, observer);
    if (played === null) return null;
    this.spend(costOf(played.world));
    return isStopped && played.world.violation === null ? null : played;
  }

  private spend({ events, work }: Cost): void {
    this.events += events;
    this.work += work;
  }
}

function withoutRange<Item>(items: readonly Item[], end: number, size: number): Item[] {
  return items.toSpliced(Math.max(0, end - size), Math.min(size, end));
}

/** What `fewest` tries after this range, in this round and the next, if it removes nothing. */
function* laterRemovals<Item>(items: Item[], end: number, size: number): Generator<Item[]> {
  for (let at = end - size; at > 0; at -= size) yield withoutRange(items, at, size);
  if (size === 1) return;
  const half = Math.ceil(Math.min(size, items.length) / 2);
  for (let at = items.length; at > 0; at -= half) yield withoutRange(items, at, half);
}

/** Like `map`, but it converts only the items that are read. */
export function* mapLazily<From, To>(
  all: Iterable<From>,
  convert: (one: From) => To,
): Iterable<To> {
  for (const one of all) yield convert(one);
}

/** With `like`, its message must also read like that one, which a given key does not ensure. */
export function isSameFailure(one: Violation, other: Violation, like?: string): boolean {
  if (!isSameKind(one, other)) return false;
  return like === undefined || withoutValues(one.message) === withoutValues(like);
}
