/** What the invariants of several protocols are made of. */
export { acknowledgedSurvives, describeAt, isSameEntry } from './acknowledged.ts';
export { ask, hooksOf, type Hooks } from './hooks.ts';
export { nodeIdOf } from './nodes.ts';
export { Positions } from './positions.ts';
export { ProgressMonitor, timeoutsMs, type Mark, type Progress } from './progress.ts';
export { Settled } from './settled.ts';
