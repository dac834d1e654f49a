/** Broadcast, with the rules to override. */
export { broadcast } from '../../../protocols/broadcast/index.ts';
export { paperRules, type BroadcastRules } from '../../../protocols/broadcast/rules.ts';
