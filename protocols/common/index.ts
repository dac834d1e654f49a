/** What protocols share: clients, logs, quorums, state machines, mutants, panels. */
export { clientOf, defaultClient, type ClientOptions, type ClientState } from './client.ts';
export { Host } from './embed.ts';
export { fieldsPanel } from './fields-panel.ts';
export { randomPeer, settleMsOf } from './gossip.ts';
export type { Group, HostEffects, HostMessage, HostState, HostTimer } from './groups.ts';
export { leaderless } from './leaderless.ts';
export { logPanel, requestText } from './log-panel.ts';
export { Log, type LogCursor, type LogEntry } from './log.ts';
export { withLoopback } from './loopback.ts';
export { mutantsById, withMutants, type RuleMutant, type RulesOf } from './mutant.ts';
export { FEW_NODES, placeIn } from './places.ts';
export { nthLargest } from './quorum.ts';
export { noteReached, reachedBy } from './ranking.ts';
export { defaultRetry, idempotencyKey, retryDelayMs, type RetryConfig } from './retry.ts';
export type { LoggedCommand } from './sessions.ts';
export { executingWith, Machine, type Execute, type MachineSnapshot } from './state-machine.ts';
export { Table } from './table.ts';
export type { Holdings } from './holdings.ts';
