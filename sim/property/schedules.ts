/**
 * Schedules as a fast-check arbitrary. fast-check draws the seed of a run, as it does for
 * `schism search`, and the value is that run of the default search.
 */
import * as fc from 'fast-check';
import { timed } from '../engine/index.ts';
import { begin, drawRunSeed, minimizeNow, Notes, searchOf, tuned } from '../pipeline/index.ts';
import { withFaultModel, type RecordedRun } from '../pipeline/index.ts';
import type { Subject } from '../run/index.ts';
import type { StatedFaults } from '../scenario/index.ts';
import { randomStrategyOf, SearchContext, SHARED_SEED } from '../search/index.ts';
import type { Portfolio, Scope } from '../search/index.ts';
import { Schedule, scheduleOf } from './schedule.ts';

export interface SchedulesOptions {
  /** Default: that of `schism search`. Its `blocks` are left out: a value has no run number. */
  readonly portfolio?: Portfolio;
  /** The fault model, in place of the scenario's: `{ crash: ['n1'], pause: true }`. */
  readonly faults?: StatedFaults;
  /** Budgets of one run. */
  readonly scope?: Partial<Scope>;
  /**
   * How many runs make one value: the first that violates something, else the last. With 64, the
   * 100 values of a check are 6,400 runs. Default 1.
   */
  readonly batch?: number;
}

/** Random schedules of a subject. */
export function schedules(subject: Subject, options: SchedulesOptions = {}): ScheduleArbitrary {
  return new ScheduleArbitrary(subject, options);
}

/** What a value has been through: a fat candidate is as short as deleting makes it. */
type Context = 'shrunk' | undefined;

export class ScheduleArbitrary extends fc.Arbitrary<Schedule> {
  private readonly subject: Subject;
  private readonly portfolio: Portfolio;
  private readonly context: SearchContext;
  private readonly batch: number;

  constructor(subject: Subject, options: SchedulesOptions) {
    super();
    const { faults, batch = 1, ...rest } = options;
    this.subject = faults === undefined ? subject : withFaultModel(subject, faults, 'faults');
    const { makeWorld, scope, portfolio } = searchOf(this.subject, { ...rest, seed: SHARED_SEED });
    this.portfolio = portfolio;
    this.context = new SearchContext(makeWorld, scope, SHARED_SEED);
    this.batch = batch;
  }

  generate(mrng: fc.Random): fc.Value<Schedule> {
    let schedule = this.play(drawRunSeed(mrng));
    for (let i = 1; i < this.batch && schedule.holds(); i++) {
      schedule = this.play(drawRunSeed(mrng));
    }
    return new fc.Value(schedule, undefined);
  }

  /** Any schedule, so that a trace out of an archive can be an example and shrinks as well. */
  canShrinkWithoutContext(value: unknown): value is Schedule {
    return value instanceof Schedule;
  }

  /**
   * First the one candidate to which deleting leads while the same invariant is violated. Then, for
   * properties that fail for reasons of their own, parts are left out from the back, the larger
   * first; none is executed before somebody looks.
   */
  shrink(value: Schedule, context?: unknown): fc.Stream<fc.Value<Schedule>> {
    if ((context as Context) === 'shrunk') return fc.Stream.nil();
    return fc.stream(candidates(value));
  }

  private play(runSeed: number): Schedule {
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

function* candidates(value: Schedule): Generator<fc.Value<Schedule>> {
  const failure = value.caught();
  const shortest = failure && scheduleOf(minimizeNow(failure));
  if (shortest !== null) yield new fc.Value(shortest, 'shrunk' satisfies Context);
  // To remove events from a run is to delay them, which a fault model may not allow.
  if (value.subject.scenario.allowed_faults !== undefined) return;
  const { steps } = value;
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let end = steps.length; end > 0; end -= size) {
      const rest = [...steps.slice(0, Math.max(0, end - size)), ...steps.slice(end)];
      const candidate = new Schedule(value.subject, value.seed, { steps: rest }, value.variant);
      yield new fc.Value(candidate, undefined);
    }
  }
}
