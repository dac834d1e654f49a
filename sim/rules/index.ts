/** Checks the user's rules, for every kind of node. */
export { doubtsIn } from './doubts.ts';
export { timeIn } from './evaluator.ts';
export { Always, Eventually, ruleInvariants, Sometimes } from './monitors.ts';
export { nodeRules, plainInvariants } from './node-rules.ts';
export type { ClassRules, NodeRules, WithKeysAndTime } from './node-rules.ts';
export { readsOf } from './reads.ts';
export { isKeyedMessage, violationsIn, type KeyedMessage, type RuleResult } from './result.ts';
export type { AnyRule, AnyRules, RuleModule, RuleModules, RuleTime } from './view.ts';
export type { RuleView, UserRule } from './view.ts';
