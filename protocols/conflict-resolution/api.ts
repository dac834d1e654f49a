/** Replicas that merge, with the rules to override. */
export { conflictResolution } from './index.ts';
export { paperRules, type ConflictRules } from './rules.ts';
