/** What runs have tested, and the reasons and warnings for what they have not. */
export { askedChecks } from './asked.ts';
export {
  coveredBy,
  coveredRow,
  coveredText,
  exitRows,
  NO_REPLY_CHECKED,
  type Covered,
} from './covered.ts';
export { runFeatures } from './features.ts';
export { inconclusiveReasons, missingRules } from './inconclusive.ts';
export { addTally, tallyRun } from './tally.ts';
export type { Tally } from '../engine/index.ts';
export { mayViolate, undecidedIn, unseenViolationGaps, wantsViolation } from './outcome.ts';
export { judgedIn, unjudgedRuns } from './outcomes.ts';
export { suspiciousSteps } from './suspicious-steps.ts';
export { OF_CHECKS, refusalWarnings, warningIdOf, warningsOf } from './warnings.ts';
export { unmetNeeds, unusedKeyWarnings, unusedSettings } from './unused-settings.ts';
export { missingFieldReason, requirementReasons } from './untested.ts';
export { areEndedByKnown, knownStateWarnings, knownWarnings } from './known.ts';
export { goalText, isSometimesRule, notReached, SHOWS, unreachedIn, withKinds } from './goals.ts';
export { initialWarnings } from './initial.ts';
export { showsReasons, unsoughtShows } from './shows.ts';
export { outageExitWarnings } from './outage-exits.ts';
