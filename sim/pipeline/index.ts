/** From a scenario to a shrunk, saved failure. Every entry point that searches calls this. */
export { checkingOnly, goingPast, pastWarnings, warningsIn } from './find/early-warnings.ts';
export { firstWrongStep, followRun, followThrough } from './find/follow-through.ts';
export { HarmSearch, type Player, type SeededRun } from './find/harm.ts';
export { flagsText, scenarioFlags } from './explain/flags-text.ts';
export { boundsText } from './explain/bounds-text.ts';
export { assertListed } from './verdict/listed.ts';
export type { ExhaustTarget } from './find/exhaust.ts';
export { failureOf, subjectOfRun } from './failure.ts';
export { extraRuns } from './find/extra-runs.ts';
export { withFaultModel } from './find/fault-model.ts';
export { find, improve } from './find/find.ts';
export { openTrace, scenarioOfTrace } from './open-trace.ts';
export { failureIn, violationOf } from './from-trace.ts';
export { SearchTotals } from './find/totals.ts';
export { Deadline } from './deadline.ts';
export { countingCheck, timeLimitOf } from './time-limit.ts';
export { recordFailure, replayRecorded } from './save/record.ts';
export { withTimeline } from './save/as-scenario.ts';
export { drawRunSeed, runSeedsFrom, integerSeed } from './find/run-seeds.ts';
export {
  checkPlace,
  describe,
  refreshArtifacts,
  save,
  addOrigin,
  artifactsOf,
  shrunkArtifacts,
  writeArtifacts,
  writeSaved,
  type SavedFailure,
} from './save/save.ts';
export { editedBeside, savedTrace, editedSource } from './save/edits.ts';
export {
  baseNameOf,
  derivedOwner,
  folderOf,
  placeOf,
  safeName,
  testNameOf,
  spare,
} from './save/place.ts';
export {
  searchedFailure,
  stampOf,
  stemOf,
  unfinished,
  type Owner,
  type Place,
} from './save/place.ts';
export { addToTrace, keepTrace, saveImported } from './save/trace-files.ts';
export { budgetOf, moreTimeText, type TimeLimit } from './find/budget.ts';
export { saveFound } from './save/save-found.ts';
export { search } from './find/search.ts';
export { DEFAULT_STRATEGY, EXHAUSTIVE } from './find/strategies.ts';
export { portfolioNamed, strategiesWithinModel } from './find/strategies.ts';
export { expectsViolation, searchFor, searchOf, unsearchable, type Target } from './target.ts';
export { coveredIn, summaryOf } from './verdict/summary.ts';
export { tuned } from './find/tuning.ts';
export {
  endsSearch,
  firstLimit,
  isLimit,
  limitedRun,
  type LimitedRun,
} from './find/limited-runs.ts';
export {
  joinedVerdict,
  remarksOf,
  runVerdict,
  searchVerdict,
  stopVerdict,
  verdictOf,
  violatedIn,
} from './verdict/verdict.ts';
export {
  violatedBy,
  withWrongStep,
  type Verdict,
  type ViolationSummary,
} from './verdict/verdict.ts';
export {
  outcomeText,
  passMark,
  verdictText,
  warningsText,
  whyInconclusive,
} from './verdict/verdict-text.ts';
export {
  MOST_FAILURES,
  testOptions,
  unknownOptions,
  type OptionName,
  type TestOptions,
} from './options.ts';
export { limitingStarts, loadingOf } from './limited-start.ts';
export { runTest } from './run-test.ts';
export { testBudget, type Test, type TestListener, type TestResult } from './test.ts';
export { unshrunkText } from './explain/unshrunk-text.ts';
export { withBins, withOptions } from './with-options.ts';
export { shapeOf } from './find/grouping.ts';
export { failuresText } from './explain/failures-text.ts';
export { regressionsFirst } from './recheck/first.ts';
export { Regressions } from './recheck/folder.ts';
export { knownIn, publicNames, type PastFailure, type Regression } from './recheck/known.ts';
export { withOwnSecrets } from './open-trace.ts';
export { checkerOf, needsItsTest, scenarioFileOf, unconfirmedSecrets } from './saved-secrets.ts';
export { replacedInChanges } from './recheck/secrets.ts';
export {
  openOrigin,
  originOfTrace,
  SINGLE_RUN,
  withOrigin,
  type Origin,
} from './recheck/origin.ts';
export { failedInRun, inherited } from './recheck/known.ts';
export { recheck, telling } from './recheck/recheck.ts';
export { answerText, countSentences, doubtText, isRepeated } from './recheck/wording.ts';
export type { Answer } from './recheck/inquiry.ts';
export { isSameFailure } from './recheck/known.ts';
export { Confirmation } from './confirm/confirmation.ts';
export { failedRunOf, failedSeed, type FailedRun } from './confirm/failed-run.ts';
export { retesting, withSettings, type Retest } from './confirm/retest.ts';
export {
  saveWarning,
  saveWarningOfSeed,
  stoppingAt,
  warningInSearch,
} from './save/warning-runs.ts';
export { warningIdsOf, warningPlace, withWarningRuns } from './save/warning-runs.ts';
export type { WarningRun } from './save/warning-runs.ts';
export { addLogToError, checkSearchable, withLog } from './save/inconclusive-log.ts';
export { playToVerdict, type RepeatCause } from './ending/single-run.ts';
export { exhaustWithGoals, type GoalsExhausted } from './witness/exhaust.ts';
export { witnessSummary, witnessText, type WitnessSummary } from './witness/save.ts';
export { hidingSecrets, traceWithoutSecrets } from './save/trace-secrets.ts';
