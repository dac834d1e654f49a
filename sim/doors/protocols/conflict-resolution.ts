/** Replicas that merge, with the rules to override. */
export { conflictResolution } from '../../../protocols/conflict-resolution/index.ts';
export { paperRules, type ConflictRules } from '../../../protocols/conflict-resolution/rules.ts';
