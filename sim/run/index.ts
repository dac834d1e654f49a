/** One scenario, from its text to a verdict. */
export { coveredBy, coveredRows, type Covered } from './covered.ts';
export { doubtsOf, missingRules } from './doubts.ts';
export { addTally, countsOf, tallyRun, type Tally } from './tally.ts';
export {
  doubtsOfRun,
  endingOf,
  mayViolate,
  openIn,
  outcomeOf,
  wantsViolation,
  type RunEnding,
} from './judge.ts';
export { openScenario } from './open.ts';
export { obstacleWarning } from './obstacles.ts';
export { openRepeatable } from './repeatable.ts';
export { subject, subjectOf, trySubject } from './subject.ts';
export type { ProtocolModule, Subject, SubjectInput } from './subject.ts';
export { shownState } from './shown-state.ts';
export { requestsText } from './covered.ts';
