/** The building blocks that the invariants of several protocols share. */
export { acknowledgedSurvives, describeAt, isSameEntry } from './acknowledged.ts';
export { agreement, type AgreementOptions, type Decisions } from './agreement.ts';
export { earlyWarning, peersToCheck, syncedBy, warning } from './early-warning.ts';
export { ask, hooksOf, type Hooks } from './hooks.ts';
export { nodeIdOf } from './nodes.ts';
export { Positions } from './positions.ts';
export { ProgressMonitor, timeoutsMs, type Mark, type Progress } from './progress.ts';
export { Settled } from './settled.ts';
export { anyRaft, everyNode } from './raft/any-raft.ts';
export { raftProperties } from './raft/figure3.ts';
export { commandOf, isRaftState, readRaftState, resemblesRaftState } from './raft/observation.ts';
export { isRaftObservation } from './raft/observation.ts';
export type { ServerObservation } from './raft/observation.ts';
export { checkChange, hookNames as raftHooks, NONE } from './raft/server.ts';
export type { Before, Implementation } from './raft/server.ts';
export { stepRules } from './raft/steps/watch.ts';
