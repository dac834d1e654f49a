/** From a scenario to a shrunk, saved failure. Every entry point that searches calls this. */
export { drive } from './drive.ts';
export {
  checkingOnly,
  firstWrongStep,
  followRun,
  followThrough,
  goingPast,
  isErrorAfterViolation,
  onDemandWarningsIn,
  passableIn,
  pastWarnings,
  warningsIn,
} from './follow-through.ts';
export { attackAfter, canBeAttacked, neededSteps } from './attacks.ts';
export { flagsText } from './flags-text.ts';
export { boundsText } from './bounds-text.ts';
export { assertListed } from './listed.ts';
export { exhaust, type Exhausted, type ExhaustTarget } from './exhaust.ts';
export { failureOf, shrinkRequestOf, type Failure } from './failure.ts';
export { withFaultModel } from './fault-model.ts';
export { find, improve } from './find.ts';
export { failureIn, openTrace } from './from-trace.ts';
export { SearchTotals } from './totals.ts';
export { limitsLateness } from './shrink/punctual.ts';
export { confirmedNeeds } from './shrink/rare.ts';
export { lengthOf, minimize, minimizeNow, type ShrunkFailure } from './shrink/minimize.ts';
export { begin, Notes, type RecordedRun } from './notes.ts';
export {
  recordFailure,
  recordWholeRun,
  replayRecorded,
  withTimeline,
  type Recording,
} from './record.ts';
export { reopen, sourceOf, type SubjectSource } from './reopen.ts';
export { drawRunSeed, integerSeed } from './run-seeds.ts';
export {
  checkPlace,
  describe,
  placeOf,
  save,
  throwWithTrace,
  artifactsOf,
  shrunkArtifacts,
  writeArtifacts,
  writeSaved,
  type SavedFailure,
} from './save.ts';
export { stemOf, type Place } from './place.ts';
export { budgetOf, cutOf, moreTimeText, type SearchBudget, type TimeLimit } from './budget.ts';
export { recordFound, saveFound } from './save-found.ts';
export { search } from './search.ts';
export { checkStrategy, EXHAUSTIVE, portfolioNamed, strategiesWithinModel } from './strategies.ts';
export { expectsViolation, searchFor, searchOf, unsearchable, type Target } from './target.ts';
export { coveredIn, summaryOf } from './summary.ts';
export { tuned } from './tuning.ts';
export { endsSearch, firstLimit, isLimit, limitedRun, type LimitedRun } from './limited-runs.ts';
export { runVerdict, searchVerdict, stopVerdict, verdictOf, violatedIn } from './verdict.ts';
export { violatedBy, withWrongStep, type Verdict, type ViolationSummary } from './verdict.ts';
export {
  outcomeText,
  verdictAfterFailures,
  verdictText,
  warningsText,
  whyInconclusive,
} from './verdict-text.ts';
export { variantWorld } from './variants.ts';
export { findDistinct } from './distinct.ts';
export {
  MOST_FAILURES,
  testOptions,
  unknownOptions,
  type OptionName,
  type TestOptions,
} from './options.ts';
export { runTest, testBudget, type Test, type TestListener, type TestResult } from './run-test.ts';
export { withBins, withOptions } from './with-options.ts';
export { shapeOf } from './grouping.ts';
export { failuresText } from './failures-text.ts';
export { regressionsFirst } from './recheck/first.ts';
export { Regressions } from './recheck/folder.ts';
export { knownIn, publicNames, type PastFailure, type Regression } from './recheck/known.ts';
export { replacedInChanges, replacedInDraft } from './recheck/secrets.ts';
export { openOrigin, withOrigin } from './recheck/origin.ts';
export { answerText, isRepeated, recheck, telling, type Answer } from './recheck/recheck.ts';
export { isSameFailure } from './recheck/known.ts';
export {
  confirmWithHostMath,
  lacksFailure,
  mayDependOnMath,
  REPEATS_WITH_HOST_MATH,
  withHostDetails,
} from './host-math.ts';
export { saveWarning, saveWarningOfSeed, stoppingAt, warningInSearch } from './warning-runs.ts';
export { warningPlace, withItsTime, withWarningRuns, type WarningRun } from './warning-runs.ts';
export { addLogToError, checkSearchable, withLog } from './inconclusive-log.ts';
