/** Runs the candidates of a timed shrink. Its shrinkers share this loop and its budget. */
import { FINAL_CHECK, ModuleError, NotSimulatedError, timed, World } from '../../engine/index.ts';
import { workOf, type Observer, type Violation } from '../../engine/index.ts';
import { isSameKind, rangesToRemove } from '../../search/shrink/index.ts';
import { followSteps, runInSlices } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { prepareWith } from '../notes.ts';

/** Yields between slices of runs, so that the caller can let the event loop turn. */
export type Work<Result> = Generator<void, Result, unknown>;

interface Attempt {
  readonly observer?: Observer;
  /** It runs to its end although the budget is spent. */
  readonly isRequired?: boolean;
  /** It may be longer than `longest`. */
  readonly isAnyLength?: boolean;
  /** Its message must read like this one, apart from its values. */
  readonly like?: string;
  /** Asked now and then. True ends the run. */
  readonly isHopeless?: (world: World) => boolean;
}

/** By this time after the last fault, most hangs have begun. */
const SHOWS_US = 15_000_000;

/** Whether a monitor that waits long for its verdict, as for a hang, has nothing to wait for. */
function hasRecovered(world: World, invariant: string): boolean {
  const calmUs = world.now - Math.max(world.lastFaultAt, world.readyAt);
  if (world.isStarting || world.faultsPending > 0 || calmUs < SHOWS_US) return false;
  return world.watchers.find(({ id }) => id === invariant)?.monitor.overtimeUntil?.(world) === 0;
}

export class Replayer {
  replays = 0;
  events = 0;
  work = 0;
  /** True once a candidate was skipped or interrupted. Then minimality has not been shown. */
  wasCutShort = false;
  /** A failing candidate with more events than this is rejected. */
  longest = Infinity;
  /** The failure never looked recovered, so a candidate that does is not played to its end. */
  private showsEarly = false;
  /** The work that all candidates together may do. */
  private readonly budget: number;
  private readonly isOutOfTime: () => boolean;

  constructor(budget: number, isOutOfTime: () => boolean) {
    this.budget = budget;
    this.isOutOfTime = isOutOfTime;
  }

  /** Ask only with work left to do. A shrinker with a `share` leaves the rest to later ones. */
  mustStop(share = 1): boolean {
    const isSpent = this.work >= share * this.budget || this.isOutOfTime();
    this.wasCutShort ||= isSpent;
    return isSpent;
  }

  /** The candidate's last world if it has the same kind of violation, and otherwise null. */
  *fails(candidate: Failure, how: Attempt = {}): Work<World | null> {
    let lookedRecovered = false;
    const isHopeless = (one: World) => {
      lookedRecovered ||= hasRecovered(one, candidate.violation.invariant);
      return lookedRecovered && this.showsEarly && how.isRequired !== true;
    };
    const world = yield* this.run(candidate, { ...how, isHopeless });
    const violation = world?.violation ?? null;
    if (world === null || violation === null) return null;
    if (!isSameFailure(violation, candidate.violation, how.like)) return null;
    this.showsEarly = !lookedRecovered;
    return world.counters.events <= this.longest || how.isAnyLength === true ? world : null;
  }

  /** The candidate's last world. Null if it did not reach its end. */
  *run(candidate: Failure, how: Attempt = {}): Work<World | null> {
    const { isRequired = false } = how;
    let isStopped = false;
    const interrupted = () => (isStopped ||= !isRequired && this.mustStop());
    if (interrupted()) return null;
    this.replays++;
    try {
      const world = yield* perform(candidate, interrupted, how);
      this.events += world.counters.events;
      this.work += workOf(world);
      return isStopped && world.violation === null ? null : world;
    } catch (error) {
      // A rule may throw on a candidate even though it did not in the original run.
      if (error instanceof ModuleError || error instanceof NotSimulatedError) return null;
      throw error;
    }
  }

  /** Removes items while `fails` holds, until none can be removed or the `share` is spent. */
  *fewest<Item>(items: Item[], fails: (some: Item[]) => Work<unknown>, share = 1): Work<Item[]> {
    let kept = items;
    const list = { length: () => kept.length, isOver: () => this.mustStop(share) };
    for (const { end, size } of rangesToRemove({ ...list, untilMinimal: true })) {
      const fewer = kept.toSpliced(Math.max(0, end - size), Math.min(size, end));
      if (yield* fails(fewer)) kept = fewer;
    }
    return kept;
  }
}

/** Quoted text, a word that is a value in JSON, and the end of a list. */
const VALUES = /(?<!\w)'[^']*'|(?<=":)"[^"\s]*"| and 0 more/g;

/** With `like`, its message must also read like that one. */
export function isSameFailure(one: Violation, other: Violation, like?: string): boolean {
  return isSameKind(one, other) && (like === undefined || readsLike(one, like));
}

/**
 * Counts, times, ids and the numbers of hosts differ between runs with the same failure. So do the
 * rows that an assertion lists, which become fewer with the calls.
 */
function readsLike({ invariant, message }: Violation, other: string): boolean {
  const wordsOf = (text: string) => {
    const first = (text.split('\n')[0] ?? '').replaceAll(/[\w-]*\d[\w-]*/g, '0');
    if (invariant !== FINAL_CHECK) return first;
    const words = first.replaceAll(VALUES, '').match(/\p{L}+/gu);
    return [...new Set(words)].join(' ');
  };
  return wordsOf(message) === wordsOf(other);
}

/** Runs the failure's timeline, or replays its steps. */
function* perform(
  failure: Failure,
  interrupted: () => boolean,
  { observer, isHopeless }: Attempt,
): Work<World> {
  const { subject, seed, timeline, steps, atEnd } = failure;
  const prepared = prepareWith(subject, seed, timeline);
  if (timeline === undefined) {
    const world = new World(prepared.world, timed, observer);
    followSteps(world, steps);
    if (atEnd && world.violation === null) world.finish();
    yield;
    return world;
  }
  const slices = runInSlices(prepared, { observers: observer ? [observer] : [], interrupted }, 128);
  for (;;) {
    const { done, value } = slices.next();
    yield;
    if (done === true) return value.world;
    if (isHopeless?.(value) === true) return value;
  }
}
