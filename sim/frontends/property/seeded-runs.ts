/** Makes the runs of a search from their seeds alone, as schedules. */
import { timed, type World } from '../../engine/index.ts';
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
import type { Played, Portfolio, Scope, Search, SearchStrategy } from '../../search/index.ts';
import { UsageError } from '../../support/io/index.ts';
import { Evidence, type Counts } from './evidence.ts';
import { belongingTo, runContextOf } from './holds.ts';
import { Schedule, type Ended } from './schedule.ts';

export interface SearchChoice {
  readonly strategy?: string;
  readonly portfolio?: Portfolio;
  readonly scope?: Partial<Scope>;
}

/** A run that has ended, and that no evidence has yet. */
export interface Counted extends Pick<Played, 'world' | 'violation' | 'worldSeed' | 'timeline'> {
  readonly counts: Counts;
}

/** Gets the run with this seed from a worker, or else from `playHere`. */
export type Play = (runSeed: number, playHere: () => Counted) => Counted;

/** What determines a run. */
interface Start {
  /** Before the tuning for the run's seed. */
  readonly subject: Subject;
  readonly strategy: SearchStrategy;
  readonly runSeed: number;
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
      const { makeWorld, protocol } = subject === test ? search : searchOf(subject, { seed });
      return new Runner({ makeWorld, protocol, scope: search.scope });
    });
  }

  *of(runSeeds: readonly number[], evidence: Evidence, play: Play): Generator<Schedule, void> {
    let followed: SeededRun | null = null;
    for (const runSeed of runSeeds) {
      const start = this.startOf(runSeed);
      const counted = play(runSeed, () => this.count(start, evidence));
      const schedule = this.scheduleOf(start, counted, evidence);
      if (followed === null || schedule.violation !== null)
        followed = { ...start, ended: schedule, warnings: counted.counts.warnings };
      yield schedule;
    }
    // These come late, so that the budget cannot change which of the other runs fails first.
    if (followed !== null && this.harms !== null) yield* this.harms.after(followed, evidence);
  }

  startOf(runSeed: number): Start {
    return { subject: this.test, strategy: strategyOf(this.search.portfolio, runSeed), runSeed };
  }

  /** Makes a run, and counts it as `evidence` would. It does not change that. */
  count({ subject, strategy, runSeed }: Start, evidence: Evidence): Counted {
    const { violation, world, worldSeed, timeline } = this.runnerOf(subject).run(strategy, runSeed);
    assertListed(violation, world.config, this.search.scope.checksProgress);
    const counts = evidence.countsOf(subject, world);
    counts.tally.searched = 1;
    return { violation, world, worldSeed, counts, ...(timeline && { timeline }) };
  }

  private player(): Player<Schedule> {
    const source = { subject: this.test, requireAllRuns: false };
    return {
      strategyOf: (runSeed) => strategyOf(this.search.portfolio, runSeed),
      play: (subject, strategy, runSeed) =>
        this.play({ subject, strategy, runSeed }, new Evidence(source)),
    };
  }

  private play(start: Start, evidence: Evidence): Schedule {
    return this.scheduleOf(start, this.count(start, evidence), evidence);
  }

  /** Adds the run to the evidence. */
  private scheduleOf(start: Start, counted: Counted, evidence: Evidence): Schedule {
    const { subject: untuned, strategy, runSeed } = start;
    const { violation, worldSeed, timeline, counts } = counted;
    const record = (changed: Subject): Recording | null => {
      const again = this.play({ ...start, subject: changed }, new Evidence(evidence.source));
      const failure = again.caught();
      return failure && recordFailure(shrinkWarningNow(failure));
    };
    evidence.addCounts({ subject: untuned, seed: String(runSeed), record }, counts);
    const subject = subjectOfRun(untuned, counted);
    const tell: Ended['tell'] = () => {
      const before = begin(subject, worldSeed, timed, timeline);
      const { notes } = this.runnerOf(untuned).noted(strategy, runSeed, () => new Notes());
      return {
        steps: [...before.steps, ...notes.steps],
        labels: [...before.labels, ...notes.labels],
        atEnd: notes.isOver,
        ...(timeline && { timeline }),
      };
    };
    const outcome = {
      // Reading it may repeat the run of a worker.
      get world(): World {
        return counted.world;
      },
      violation,
      tell,
    };
    const schedule = new Schedule(subject, worldSeed, { outcome });
    const runContext = runContextOf(schedule);
    runContext.evidence = evidence;
    // The recorded steps end at the violation. Only the strategy knows how the run goes on.
    runContext.repeat = (change) => {
      const changed = change(untuned);
      return changed && this.play({ ...start, subject: changed }, evidence);
    };
    return belongingTo(this.test, schedule);
  }
}
