/** One scenario, from its text to a verdict. */
export {
  mayViolate,
  missingRules,
  openIn,
  outcomeOf,
  wantsViolation,
  type RunEnding,
} from './judge.ts';
export { openScenario } from './open.ts';
export { openRepeatable } from './repeatable.ts';
export { subject, subjectOf, trySubject } from './subject.ts';
export type { ProtocolModule, Subject, SubjectInput } from './subject.ts';
