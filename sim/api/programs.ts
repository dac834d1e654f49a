/** The public names of `schism/programs`. */
export type {
  KeyedMessage,
  KeyedRule,
  Programs,
  Rule,
  RuleResult,
  Rules,
  RuleTime,
  Shown,
  TimedRule,
  TimedRules,
} from '../programs/cluster/index.ts';
