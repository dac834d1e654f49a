/** From a scenario to a shrunk, saved failure. */
export { begin, Notes, type RecordedRun } from './notes.ts';
export { keep, keepWhole, type Kept } from './record.ts';
export { reopen, sourceOf, type SubjectSource } from './reopen.ts';
export { checkPlace, keptText, writeKept, type KeptPaths, type Place } from './save.ts';
export {
  catchOf,
  caughtFaultFree,
  caughtInTime,
  scheduleProblem,
  scopeOf,
  searchOf,
  shrinkRequestOf,
  worldsOf,
  type Catch,
} from './target.ts';
export { knobsIn, tuned } from './tuning.ts';
export { variantWorld } from './variants.ts';
