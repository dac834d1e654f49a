/**
 * A fast-check arbitrary for schedules. fast-check picks the seed of a run, as it does for `schism
 * search`, and the value is the run that the search makes from that seed.
 */
import * as fc from 'fast-check';
import type { Subject } from '../../load/run/index.ts';
import { drawRunSeed, withOptions } from '../../pipeline/index.ts';
import type { ScenarioInput, StatedFaults } from '../../scenario/index.ts';
import type { Portfolio, Scope } from '../../search/index.ts';
import { evidenceFor } from './assertion.ts';
import type { Source } from './evidence.ts';
import { forgetEvidence } from './value-log.ts';
import type { Shrinks } from './versions.ts';
import { runContextOf, watchUse } from './holds.ts';
import { PROPERTY_OPTIONS, readOptions, type PropertyOptions } from './options.ts';
import { inheritOrigin, noteGenerated } from './origin.ts';
import { keepRegression, KeptFailures } from './regressions.ts';
import { Schedule, scheduleOf } from './schedule.ts';
import { candidatesOf, type Context } from './candidates.ts';
import { noteRunningTest, ShrinkLimits } from './shrink-limits.ts';
import { RunsAhead } from './runs-ahead.ts';
import { SeededRuns } from './seeded-runs.ts';

/** How `schedules` generates and checks its runs. */
export interface SchedulesOptions extends PropertyOptions {
  /** The name of one search strategy. Default: the portfolio of `schism search`. */
  readonly strategy?: string;
  /** Your own mix of strategies, in place of `strategy`. */
  readonly portfolio?: Portfolio;
  /** Replaces the scenario's `machine`. It applies to programs only. */
  readonly machine?: ScenarioInput['machine'];
  /** Replaces the scenario's fault model: `{ crash: ['n1'], pause: true }`. */
  readonly faults?: StatedFaults;
  /** Budgets of one run. */
  readonly scope?: Partial<Scope>;
  /**
   * Seeds per value. The value is the first failing run, or else the last run, and `holds` answers
   * for all of them. With 64, a check of 100 values tries 6,400 seeds. Default 1.
   */
  readonly batch?: number;
}

const SHARED_OPTIONS = [...PROPERTY_OPTIONS, 'strategy', 'faults', 'machine'] as const;
const OWN_OPTIONS = ['portfolio', 'scope', 'batch'];

/** Random schedules of a subject. */
export function schedules(subject: Subject, options: SchedulesOptions = {}): ScheduleArbitrary {
  return new ScheduleArbitrary(subject, options);
}

/** The arbitrary that `schedules` returns. */
export class ScheduleArbitrary extends fc.Arbitrary<Schedule> {
  private readonly source: Source;
  private readonly runs: SeededRuns;
  private readonly ahead: RunsAhead;
  private readonly batch: number;
  /** The test limits its runs in a way that its scenario does not state. */
  private readonly hasOwnScope: boolean;
  private readonly kept: KeptFailures<Schedule> | null = null;

  constructor(subject: Subject, options: SchedulesOptions) {
    super();
    const shared = readOptions('schedules', options, SHARED_OPTIONS, OWN_OPTIONS);
    const test = withOptions(subject, shared);
    this.runs = new SeededRuns(test, options);
    this.source = {
      subject: test,
      requireAllRuns: shared.requireAllRuns === true,
      extra: () => ({ search: this.runs.search, isWithoutFaults: false }),
    };
    this.batch = options.batch ?? 1;
    this.ahead = new RunsAhead(subject, test, options, this.batch);
    this.hasOwnScope = Object.keys(options.scope ?? {}).length > 0;
    if (shared.regressions !== undefined) {
      this.kept = new KeptFailures(shared.regressions, test, (failure) => {
        const shrunk = new ShrinkLimits().minimize(failure);
        return () => scheduleOf(shrunk);
      });
    }
  }

  generate(mrng: fc.Random, bias?: number): fc.Value<Schedule> {
    noteRunningTest(mrng);
    const evidence = evidenceFor(this.source, mrng, bias);
    const kept = this.kept?.runsFor(mrng, bias, evidence) ?? [];
    const play = this.ahead.beginValue(mrng, evidence);
    const seeds = [drawRunSeed(mrng)];
    while (seeds.length < this.batch) seeds.push(drawRunSeed(mrng));
    const value = firstFailing(kept, this.runs.of(seeds, evidence, play));
    this.kept?.own(value);
    const batch = this.hasOwnScope ? null : this.batch;
    noteGenerated(value, { test: this.source.subject, batch, evidence });
    watchUse(value, evidence, value.violation?.invariant);
    return new fc.Value(value, undefined);
  }

  /**
   * Accepts any schedule, so that one loaded from a trace can be a fast-check example and shrink
   * too.
   */
  canShrinkWithoutContext(value: unknown): value is Schedule {
    return value instanceof Schedule;
  }

  /**
   * The first candidate is the result of Schism's shrinker, for the invariant that did not hold.
   * The others serve properties that fail for other reasons: they remove chunks of steps from the
   * end, largest first. Candidates are executed lazily.
   */
  shrink(value: Schedule, context?: unknown): Shrinks<Schedule> {
    forgetEvidence(this.source);
    this.ahead.stop();
    if ((context as Context) === 'shrunk') return fc.Stream.nil();
    return fc.stream(candidatesOf(value)).map((candidate) => {
      this.kept?.own(candidate.value);
      inheritOrigin(candidate.value, value);
      // Only a counterexample is shrunk, so it is kept even under `fc.check`.
      if (candidate.context === 'shrunk') keepRegression(candidate.value);
      return candidate;
    });
  }
}

/** The first failing run, or else the last. Later runs are made only if `holds` needs them. */
function firstFailing(kept: readonly Schedule[], fresh: Iterator<Schedule, void>): Schedule {
  let value = kept[0] ?? (fresh.next().value as Schedule);
  while (value.violation === null) {
    const next = fresh.next();
    if (next.done === true) return value;
    value = next.value;
  }
  const failing = kept.slice(1);
  runContextOf(value).others = function* () {
    yield* failing;
    for (let next = fresh.next(); next.done !== true; next = fresh.next()) {
      if (next.value.violation === null) continue;
      failing.push(next.value);
      yield next.value;
    }
  };
  return value;
}
