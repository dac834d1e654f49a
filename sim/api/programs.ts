/** The public names of `schism/programs`. */
export {
  alonePackages,
  BundleError,
  differenceIn,
  EVERY_PACKAGE,
  isKnownToRepeat,
  programsEntry,
  rememberThatRepeats,
  setAlonePackages,
  takeSharedPackages,
} from '../programs/index.ts';
export type {
  Cluster,
  Programs,
  ProgramState,
  Rule,
  Rules,
  RuleTime,
  Shown,
  TimedRule,
  TimedRules,
} from '../programs/index.ts';
