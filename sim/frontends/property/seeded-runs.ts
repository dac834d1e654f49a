/** Makes the runs of a search from their seeds alone, as schedules. */
import { timed } from '../../engine/index.ts';
import { perSubject, type Subject } from '../../load/run/index.ts';
import {
  assertListed,
  HarmSearch,
  recordFailure,
  searchFor,
  searchOf,
  subjectOfRun,
  type Player,
  type SeededRun,
} from '../../pipeline/index.ts';
import { begin, Notes, type Recording } from '../../play/index.ts';
import { shrinkWarningNow } from '../../shrink/index.ts';
import { Runner, SHARED_SEED, strategyOf } from '../../search/index.ts';
import type { Portfolio, Scope, Search, SearchStrategy } from '../../search/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { Evidence } from './evidence.ts';
import { belongingTo, runContextOf } from './holds.ts';
import { Schedule, type Ended } from './schedule.ts';

interface SearchChoice {
  readonly strategy?: string;
  readonly portfolio?: Portfolio;
  readonly scope?: Partial<Scope>;
}

export class SeededRuns {
  readonly search: Search;
  private readonly test: Subject;
  private readonly runnerOf: (subject: Subject) => Runner;
  /** Null if the test has chosen its runs, which attacks would not respect. */
  private readonly harms: HarmSearch<Schedule> | null;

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
    const isChosen = own !== undefined || strategy !== undefined || Object.keys(scope).length > 0;
    this.harms = isChosen ? null : new HarmSearch(test, this.player());
    // A run that is repeated with fewer invariants keeps the test's strategy and scope.
    this.runnerOf = perSubject((subject) => {
      const { makeWorld } = subject === test ? search : searchOf(subject, { seed });
      return new Runner({ makeWorld, scope: search.scope });
    });
  }

  *of(runSeeds: readonly number[], evidence: Evidence): Generator<Schedule, void> {
    let followed: SeededRun | null = null;
    for (const runSeed of runSeeds) {
      const strategy = strategyOf(this.search.portfolio, runSeed);
      const schedule = this.play(this.test, strategy, runSeed, evidence);
      if (followed === null || schedule.violation !== null)
        followed = { ended: schedule, strategy, runSeed };
      yield schedule;
    }
    // These come late, so that the budget cannot change which of the other runs fails first.
    if (followed !== null && this.harms !== null) yield* this.harms.after(followed, evidence);
  }

  private player(): Player<Schedule> {
    const source = { subject: this.test, requireAllRuns: false };
    return {
      strategyOf: (runSeed) => strategyOf(this.search.portfolio, runSeed),
      play: (subject, strategy, runSeed) =>
        this.play(subject, strategy, runSeed, new Evidence(source)),
    };
  }

  private play(
    untuned: Subject,
    strategy: SearchStrategy,
    runSeed: number,
    evidence: Evidence,
  ): Schedule {
    const runner = this.runnerOf(untuned);
    const played = runner.run(strategy, runSeed);
    const { violation, world, worldSeed, timeline } = played;
    assertListed(violation, world.config, this.search.scope.checksProgress);
    const record = (changed: Subject): Recording | null => {
      const failure = this.play(changed, strategy, runSeed, new Evidence(evidence.source)).caught();
      return failure && recordFailure(shrinkWarningNow(failure));
    };
    evidence.addRun({ subject: untuned, seed: String(runSeed), record }, world);
    evidence.tally.searched = (evidence.tally.searched ?? 0) + 1;
    const subject = subjectOfRun(untuned, played);
    const tell: Ended['tell'] = () => {
      const before = begin(subject, worldSeed, timed, timeline);
      const notes = new Notes();
      runner.run(strategy, runSeed, (fresh) => notes.watch(fresh));
      return {
        steps: [...before.steps, ...notes.steps],
        labels: [...before.labels, ...notes.labels],
        atEnd: notes.isOver,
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
