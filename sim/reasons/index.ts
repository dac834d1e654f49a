/** The codes of reasons and warnings, with one row for each. */
export { described, isGap, messagesOf, ofSingleRun, reason } from './reason.ts';
export type { Reason, ReleasedReason } from './reason.ts';
export { CODES, isCode, rowOf, type Code } from './table.ts';
