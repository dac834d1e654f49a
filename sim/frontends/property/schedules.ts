/**
 * A fast-check arbitrary for schedules. fast-check picks the seed of a run, as it does for `schism
 * search`, and the value is the run that the default search makes from that seed.
 */
import * as fc from 'fast-check';
import { timed } from '../../engine/index.ts';
import { begin, drawRunSeed, minimizeNow, Notes, searchOf, tuned } from '../../pipeline/index.ts';
import { limitsLateness, withFaultModel, type RecordedRun } from '../../pipeline/index.ts';
import type { Subject } from '../../load/run/index.ts';
import type { StatedFaults } from '../../scenario/index.ts';
import { randomStrategyOf, SearchContext, SHARED_SEED } from '../../search/index.ts';
import type { Portfolio, Scope } from '../../search/index.ts';
import { keepRegression, PastValues } from './regressions.ts';
import { Schedule, scheduleOf } from './schedule.ts';

export interface SchedulesOptions {
  /**
   * Default: the portfolio of `schism search`. Its `blocks` are ignored, because a value has no run
   * number.
   */
  readonly portfolio?: Portfolio;
  /** Replaces the scenario's fault model: `{ crash: ['n1'], pause: true }`. */
  readonly faults?: StatedFaults;
  /** Budgets of one run. */
  readonly scope?: Partial<Scope>;
  /**
   * Runs per value. The value is the first failing run, or else the last run. With 64, a check of
   * 100 values makes 6,400 runs. Default 1.
   */
  readonly batch?: number;
  /** A folder whose failures are the first values. New ones are added to it. */
  readonly regressions?: string;
}

/** Random schedules of a subject. */
export function schedules(subject: Subject, options: SchedulesOptions = {}): ScheduleArbitrary {
  return new ScheduleArbitrary(subject, options);
}

/** 'shrunk' marks a value that Schism's own shrinker has already minimized. */
type Context = 'shrunk' | undefined;

export class ScheduleArbitrary extends fc.Arbitrary<Schedule> {
  private readonly subject: Subject;
  private readonly portfolio: Portfolio;
  private readonly context: SearchContext;
  private readonly batch: number;
  private readonly past: PastValues<Schedule> | null;

  constructor(subject: Subject, options: SchedulesOptions) {
    super();
    const { faults, batch = 1, regressions, ...rest } = options;
    this.subject = faults === undefined ? subject : withFaultModel(subject, faults, 'faults');
    const { makeWorld, scope, portfolio } = searchOf(this.subject, { ...rest, seed: SHARED_SEED });
    this.portfolio = portfolio;
    this.context = new SearchContext(makeWorld, scope, SHARED_SEED);
    this.batch = batch;
    this.past =
      regressions === undefined
        ? null
        : new PastValues(regressions, this.subject, (one) => scheduleOf(minimizeNow(one)));
  }

  generate(mrng: fc.Random): fc.Value<Schedule> {
    const past = this.past?.next();
    if (past !== undefined) return new fc.Value(past.value, 'shrunk' satisfies Context);
    let schedule = this.runSchedule(drawRunSeed(mrng));
    for (let i = 1; i < this.batch && schedule.holds(); i++) {
      schedule = this.runSchedule(drawRunSeed(mrng));
    }
    this.past?.own(schedule);
    return new fc.Value(schedule, undefined);
  }

  /**
   * Accepts any schedule, so that one loaded from a trace can be a fast-check example and shrink
   * too.
   */
  canShrinkWithoutContext(value: unknown): value is Schedule {
    return value instanceof Schedule;
  }

  /**
   * The first candidate is the result of Schism's shrinker, which preserves the violated invariant.
   * The others serve properties that fail for other reasons: they remove chunks of steps from the
   * end, largest first. Candidates are executed lazily.
   */
  shrink(value: Schedule, context?: unknown): fc.Stream<fc.Value<Schedule>> {
    this.past?.rewind();
    if ((context as Context) === 'shrunk') return fc.Stream.nil();
    return fc.stream(candidates(value)).map((candidate) => {
      this.past?.own(candidate.value);
      // Only a counterexample is shrunk, so it is kept even without `reporter`.
      if (candidate.context === 'shrunk') keepRegression(candidate.value);
      return candidate;
    });
  }

  private runSchedule(runSeed: number): Schedule {
    const { context, portfolio } = this;
    const arm = randomStrategyOf(portfolio, SHARED_SEED, runSeed);
    const outcome = arm.begin(context).run(runSeed);
    const { violation, world, worldSeed, faultFreeFrom = outcome.peaceFrom, timeline } = outcome;
    const subject = tuned(this.subject, worldSeed);
    const tell = (): RecordedRun => {
      const before = begin(subject, worldSeed, timed, timeline);
      const notes = new Notes();
      arm.begin(context).run(runSeed, (fresh) => notes.watch(fresh));
      return {
        steps: [...before.steps, ...notes.steps],
        labels: [...before.labels, ...notes.labels],
        atEnd: notes.isOver,
        ...(faultFreeFrom !== undefined && { faultFreeFrom: before.steps.length + faultFreeFrom }),
        ...(timeline && { timeline }),
      };
    };
    return new Schedule(subject, worldSeed, { outcome: { world, violation, tell } });
  }
}

/** An error from here would make fast-check lose its counterexample. */
function shortestOf(value: Schedule): Schedule | null {
  try {
    const failure = value.caught();
    return failure && scheduleOf(minimizeNow(failure));
  } catch (error) {
    console.warn(`warning: the shrinker failed with ${String(error)}`);
    return null;
  }
}

function* candidates(value: Schedule): Generator<fc.Value<Schedule>> {
  const shortest = shortestOf(value);
  if (shortest !== null) yield new fc.Value(shortest, 'shrunk' satisfies Context);
  // Removing events from a run delays them, which a fault model or a protocol may not allow.
  if (limitsLateness(value.subject)) return;
  const { steps } = value;
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let end = steps.length; end > 0; end -= size) {
      const rest = [...steps.slice(0, Math.max(0, end - size)), ...steps.slice(end)];
      const candidate = new Schedule(value.subject, value.seed, { steps: rest }, value.variant);
      yield new fc.Value(candidate, undefined);
    }
  }
}
