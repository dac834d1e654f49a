/** What the commands that search or shrink share: plan, workers, kept files. */
export { explorations } from './explorations.ts';
export type { SearchFlags } from './flags.ts';
export { attemptAt, keepHit, keptOf, lengthOf, placeOf, shrinkFound } from './hit.ts';
export type { Attempt, Hit } from './hit.ts';
export {
  checkPlace,
  keptText,
  writeKept,
  type KeptPaths,
  type Place,
} from '../../pipeline/index.ts';
export {
  expectsViolation,
  hasPrograms,
  MOST_RUNS,
  openSubject,
  planSearch,
  probesOf,
  unsearchable,
} from './plan.ts';
export type { SearchPlan } from './plan.ts';
export { portfolioNamed } from './strategies.ts';
export { boundsText, shrunkText } from './text.ts';
export { caughtIn, openTrace, shrinkEither, type ShrunkTrace } from './trace-catch.ts';
