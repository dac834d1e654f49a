/** What protocols share: clients, logs, quorums, state machines, mutants, panels. */
export { clientOf, defaultClient, type ClientOptions, type ClientState } from './client.ts';
export { clientByOptions } from './client-by-options.ts';
export { Host, hostNotes } from './embed.ts';
export { fieldsPanel } from './fields-panel.ts';
export { randomPeer, settleMsOf } from './gossip.ts';
export type { Group, HostEffects, HostMessage, HostState, HostTimer } from './groups.ts';
export { leaderless } from './leaderless.ts';
export {
  distinctText,
  logPanel,
  requestName,
  requestText,
  requestWithId,
  withSender,
} from './log-panel.ts';
export { Log, type LogCursor, type LogEntry } from './log.ts';
export { LoopbackEffects, withLoopback } from './loopback.ts';
export { mutantsById, withMutants, type RuleMutant, type RulesOf } from './mutant.ts';
export { earnAppends, earnProbe, mayAppend, mayGoBack, mayProbe, type Pacing } from './pacing.ts';
export { FEW_NODES, placeIn } from './places.ts';
export { nthLargest } from './quorum.ts';
export { noteReached, reachedBy } from './ranking.ts';
export {
  defaultRetry,
  idempotencyKey,
  isRetried,
  retryDelayMs,
  type RetryConfig,
} from './retry.ts';
export type { LoggedCommand } from './sessions.ts';
export { executingWith, Machine, type Execute, type MachineSnapshot } from './state-machine.ts';
export { execute as keyValueStore } from './commands.ts';
export { notingIgnoredRules } from './ignored-rules.ts';
export { withSwitches, type Bugs } from './switches.ts';
export { Table } from './table.ts';
export { isAbridged, storeClauses, valueText } from './values-text.ts';
export type { Holdings } from './holdings.ts';
export { overrideEffects, withoutBarrier, withoutWrites } from './wrong-effects.ts';
