/** What an entry point gives to `runTest`, and what it gets back. */
import type { Violation } from '../engine/index.ts';
import type { Tally } from '../evidence/index.ts';
import type { Subject } from '../load/run/index.ts';
import type { Reason } from '../reasons/index.ts';
import type { StoryData } from '../report/story/index.ts';
import type { Style } from '../support/io/index.ts';
import type { Jobs } from '../support/threads/index.ts';
import { budgetOf, type SearchBudget, type TimeLimit } from './find/budget.ts';
import type { SearchOptions } from './find/search.ts';
import type { SearchTotals } from './find/totals.ts';
import type { TestOptions } from './options.ts';
import type { Place } from './save/place.ts';
import type { SavedFailure } from './save/save.ts';
import type { MinimizeOptions } from '../shrink/index.ts';
import type { Target } from './target.ts';
import type { Verdict } from './verdict/verdict.ts';
import type { Witness } from './witness/witness.ts';

export interface Test {
  /** Its subject has been through `withOptions`. */
  readonly target: Target;
  readonly options: TestOptions;
  /** What the entry point does without the options `runs` and `jobs`. */
  readonly defaultBudget?: SearchBudget;
  readonly defaultJobs?: Jobs;
  /** It comes from the option `time`, or from the timeout of a test runner. */
  readonly limit: TimeLimit | null;
  /** Milliseconds of real time. Default: `realMs`. */
  readonly clock?: () => number;
  /** Where the files of this run go. A further failure with the same place gets a number. */
  placeOf(run: number): Place;
  readonly style: Style;
  /** Adds what a saved scenario needs to run without the test, such as a copy of its rules. */
  standalone?(subject: Subject, place: Place): Promise<Subject>;
  /** The subject without defaults that the user did not ask for, which are therefore no gaps. */
  readonly asked?: Subject;
  /** Reasons against a pass that only the entry point can know. */
  reasonsIn?(tally: Readonly<Tally>): readonly Reason[];
}

/** The first failure, as it was found. */
interface Unshrunk {
  readonly violation: Violation;
  /** Its shrink may take long, so the user should get its story now. */
  readonly isCostly: boolean;
  /** Repeats the run for its story, and adds that to the saved trace. */
  readonly tellStory: () => StoryData | null;
}

/** How an entry point follows the progress of a test. No stage depends on it. */
export interface TestListener
  extends
    Pick<SearchOptions, 'onProgress' | 'onWorld' | 'onDeath' | 'probes'>,
    Pick<MinimizeOptions, 'onShrink'> {
  /** Gets a line for the user, such as the answer of a regression file. */
  readonly tell: (line: string) => void;
  /** Called after each run of the first search in this thread. */
  onRun?(run: number): void;
  /** Called when that search has ended. */
  onSearched?(totals: SearchTotals): void;
  /** Called as soon as a witness is saved. The search goes on. */
  readonly onWitness?: (witness: Witness) => void;
  readonly onFound?: ((found: Unshrunk) => void) | undefined;
}

export interface TestResult {
  readonly verdict: Verdict;
  readonly totals: SearchTotals;
  /** The distinct failures, the most important first. */
  readonly failures: readonly SavedFailure[];
  /** The time limit, if it was reached. */
  readonly reached: TimeLimit | null;
}

/** `time` without `runs` asks for as many runs as fit. */
export function testBudget({
  options: { runs, time, requireAllRuns },
  defaultBudget,
}: Pick<Test, 'options' | 'defaultBudget'>): SearchBudget {
  return budgetOf(runs, time !== undefined && requireAllRuns !== true, defaultBudget);
}
