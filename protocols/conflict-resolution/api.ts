/** Conflict resolution and its overridable rules. */
export { conflictResolution } from './index.ts';
export { paperRules, type ConflictRules } from './rules.ts';
