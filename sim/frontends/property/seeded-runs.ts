/** Makes the runs of a search from their seeds alone, as schedules. */
import { timed } from '../../engine/index.ts';
import { perSubject, type Subject } from '../../load/run/index.ts';
import {
  assertListed,
  HarmSearch,
  recordFailure,
  searchFor,
  searchOf,
  tuned,
  type Player,
  type SeededRun,
} from '../../pipeline/index.ts';
import { begin, Notes, type RecordedRun, type Recording } from '../../play/index.ts';
import { shrinkWarningNow } from '../../shrink/index.ts';
import {
  beginProbedRuns,
  SCOUT_EVERY,
  SearchContext,
  SHARED_SEED,
  strategiesOfSeed,
} from '../../search/index.ts';
import type { Portfolio, Runs, Scope, Search, SearchStrategy } from '../../search/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { Evidence } from './evidence.ts';
import { belongingTo, runContextOf } from './holds.ts';
import { Schedule } from './schedule.ts';

interface SearchChoice {
  readonly strategy?: string;
  readonly portfolio?: Portfolio;
  readonly scope?: Partial<Scope>;
}

export class SeededRuns {
  readonly search: Search;
  private readonly test: Subject;
  private readonly portfolio: Portfolio;
  private readonly contextOf: (subject: Subject) => SearchContext;
  /** What has had the portfolio's `firstRun`. With a reporter, a property has several. */
  private readonly begun = new WeakSet<Evidence>();
  /** Null if the test has chosen its runs, which attacks would not respect. */
  private readonly harms: HarmSearch<Schedule> | null;
  private scouting: Runs | undefined;

  constructor(test: Subject, { strategy, portfolio: own, scope = {} }: SearchChoice) {
    if (own !== undefined && strategy !== undefined) {
      throw new UsageError('schedules takes either strategy or portfolio; remove one of them');
    }
    const seed = SHARED_SEED;
    const portfolio =
      own ?? searchFor({ subject: test, seed, ...(strategy && { strategy }) }).portfolio;
    const search = searchOf(test, { seed, portfolio, scope });
    this.search = search;
    this.test = test;
    this.portfolio = search.portfolio;
    const isChosen = own !== undefined || strategy !== undefined || Object.keys(scope).length > 0;
    this.harms = isChosen ? null : new HarmSearch(test, this.player());
    // A run that is repeated with fewer invariants keeps the test's strategy and scope.
    this.contextOf = perSubject((subject) => {
      const { makeWorld } = subject === test ? search : searchOf(subject, { seed });
      return new SearchContext(makeWorld, search.scope, seed);
    });
  }

  *of(runSeeds: readonly number[], evidence: Evidence): Generator<Schedule, void> {
    let followed: SeededRun | null = null;
    for (const [place, runSeed] of runSeeds.entries()) {
      // A batch has many seeds, so it scouts as seldom as the later runs of a search.
      const mayScout = place % SCOUT_EVERY === 0;
      for (const strategy of strategiesOfSeed(this.portfolio, SHARED_SEED, runSeed)) {
        const isScout = strategy === this.portfolio.scout;
        if (isScout && !(mayScout && this.findsFailure(strategy, runSeed))) continue;
        const schedule = this.play(this.test, strategy, runSeed, evidence);
        if (followed === null || schedule.violation !== null)
          followed = { ended: schedule, strategy, runSeed };
        yield schedule;
      }
    }
    // These come late, so that the budget cannot change which of the other runs fails first.
    if (followed !== null && this.harms !== null) yield* this.harms.after(followed, evidence);
    // A `path` makes any value the first, so this run must not hide that value's own failure.
    yield* this.failedFirstRun(runSeeds[0] as number, evidence);
  }

  private player(): Player<Schedule> {
    const source = { subject: this.test, requireAllRuns: false };
    return {
      strategyOf: (runSeed) =>
        strategiesOfSeed(this.portfolio, SHARED_SEED, runSeed)[0] as SearchStrategy,
      play: (subject, strategy, runSeed) =>
        this.play(subject, strategy, runSeed, new Evidence(source)),
    };
  }

  /** If it passes it only adds evidence, so a passing value still follows from its seed alone. */
  private failedFirstRun(runSeed: number, evidence: Evidence): Schedule[] {
    const { firstRun } = this.portfolio;
    if (firstRun === undefined || this.begun.has(evidence)) return [];
    this.begun.add(evidence);
    const run = this.play(this.test, firstRun, runSeed, evidence);
    return run.violation === null ? [] : [run];
  }

  private findsFailure(scout: SearchStrategy, runSeed: number): boolean {
    this.scouting ??= scout.begin(this.contextOf(this.test));
    return Boolean(this.scouting.scout?.(runSeed)?.failure);
  }

  private play(
    untuned: Subject,
    strategy: SearchStrategy,
    runSeed: number,
    evidence: Evidence,
  ): Schedule {
    const context = this.contextOf(untuned);
    const played = context.supervised(() => beginProbedRuns(strategy, context).run(runSeed));
    const { violation, world, worldSeed, faultFreeFrom, timeline } = played;
    assertListed(violation, world.config, context.scope.checksProgress);
    const record = (changed: Subject): Recording | null => {
      const failure = this.play(changed, strategy, runSeed, new Evidence(evidence.source)).caught();
      return failure && recordFailure(shrinkWarningNow(failure));
    };
    evidence.addRun({ subject: untuned, seed: String(runSeed), record }, world);
    evidence.tally.searched = (evidence.tally.searched ?? 0) + 1;
    const subject = tuned(untuned, worldSeed);
    const tell = (): RecordedRun => {
      const before = begin(subject, worldSeed, timed, timeline);
      const notes = new Notes();
      beginProbedRuns(strategy, context).run(runSeed, (fresh) => notes.watch(fresh));
      return {
        steps: [...before.steps, ...notes.steps],
        labels: [...before.labels, ...notes.labels],
        atEnd: notes.isOver,
        ...(faultFreeFrom !== undefined && { faultFreeFrom: before.steps.length + faultFreeFrom }),
        ...(timeline && { timeline }),
      };
    };
    const schedule = new Schedule(subject, worldSeed, { outcome: { world, violation, tell } });
    const runContext = runContextOf(schedule);
    runContext.evidence = evidence;
    // The recorded steps end at the violation. Only the strategy knows how the run goes on.
    runContext.repeat = (change) => {
      const changed = change(untuned);
      return changed && this.play(changed, strategy, runSeed, evidence);
    };
    return belongingTo(this.test, schedule);
  }
}
