/** The public names of `schism/programs`. */
import type { Incarnation, ProgramState as AnyProgramState } from '../programs/cluster/index.ts';

/** The state of a node that runs a Node.js program. */
export interface ProgramState extends AnyProgramState {
  life: Incarnation;
}

export {
  alonePackages,
  BundleError,
  differenceIn,
  EVERY_PACKAGE,
  isKnownToRepeat,
  rememberThatRepeats,
  setAlonePackages,
  takeSharedPackages,
} from '../programs/cluster/index.ts';
export { programsEntry } from '../programs/story/index.ts';
export type {
  Cluster,
  Programs,
  KeyedMessage,
  KeyedRule,
  Rule,
  RuleResult,
  Rules,
  RuleTime,
  Shown,
  TimedRule,
  TimedRules,
} from '../programs/cluster/index.ts';
