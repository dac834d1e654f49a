/** The codes of reasons and warnings, with one row for each. */
export type { RunFeatures, TestFeatures, TimeoutData } from './features.ts';
export { askedBy, described, messagesOf, ofSingleRun, preventsPass, reason } from './reason.ts';
export type { OpenReason, Reason } from './reason.ts';
export type { Grade } from './row.ts';
export { CODES, isCode, rowOf, type Code } from './table.ts';
export { fullTemplate } from './template.ts';
