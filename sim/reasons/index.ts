/** The codes of reasons and warnings, with one row for each. */
export type { RunFeatures, TestFeatures, TimeoutData } from './features.ts';
export { described, messagesOf, ofSingleRun, reason } from './reason.ts';
export type { OpenReason, Reason, ReleasedReason } from './reason.ts';
export { CURRENT_RELEASE, RELEASES } from './releases.ts';
export { isGap, isStrict, stricterOf, strictWith } from './strict.ts';
export type { Strict, WithRelease } from './strict.ts';
export { CODES, isCode, rowOf, type Code } from './table.ts';
export { fullTemplate } from './template.ts';
export { isStrictSince } from './strict.ts';
