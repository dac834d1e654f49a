/** Broadcast and its overridable rules. */
export { broadcast } from './index.ts';
export { paperRules, type BroadcastRules } from './rules.ts';
