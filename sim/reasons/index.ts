/** The codes of reasons and warnings, with one row for each. */
export type { RunFeatures, TestFeatures, TimeoutData } from './features.ts';
export { described, isGap, messagesOf, ofSingleRun, preventsPass, reason } from './reason.ts';
export type { OpenReason, Reason } from './reason.ts';
export { CODES, isCode, rowOf, type Code } from './table.ts';
export { fullTemplate } from './template.ts';
