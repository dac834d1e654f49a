/** One scenario, from its text to a verdict. */
export { coveredBy, coveredText, exitRows, type Covered } from './covered.ts';
export { inconclusiveReasons, missingRules } from './inconclusive.ts';
export { described, messagesOf, reason, type Reason, type ReleasedReason } from './reasons.ts';
export { addTally, countsOf, tallyRun, type Tally } from './tally.ts';
export { mayViolate, undecidedIn, wantsViolation } from './outcome.ts';
export { lateServersOf, openAsWritten, openScenario, withReady } from './open.ts';
export { obstacleWarning } from './obstacles.ts';
export { confirmCrash } from './real-node.ts';
export { openRepeatable } from './repeatable.ts';
export { perSubject, readSubject, subject, subjectOf } from './subject.ts';
export { changed, draftOf, tryChanged, withDraft, withFields } from './subject.ts';
export type { ProtocolModule, Subject, SubjectInput } from './subject.ts';
export { suspiciousSteps } from './suspicious-steps.ts';
export { isGap, refusalWarnings, warningIdOf, warningsOf } from './warnings.ts';
export { unusedSettings } from './unused-settings.ts';
export { missingFieldReason, requirementReasons } from './untested.ts';
export { protocolText } from './complete.ts';
export { knownReasons, knownStateWarnings, knownWarnings } from './known.ts';
