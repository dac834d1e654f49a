/** Broadcast, with the rules to override. */
export { broadcast } from './index.ts';
export { paperRules, type BroadcastRules } from './rules.ts';
