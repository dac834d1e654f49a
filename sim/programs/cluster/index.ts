/** Runs the user's programs as nodes of a simulated cluster. */
export { BundleError, filesOf, type Process } from '../machine/index.ts';
export { LONGEST_EXCERPT, MOST_ORDERED_CALLS } from '../machine/index.ts';
export type { Excerpt, FileOperation, OrderedCall, ShownTick } from '../machine/index.ts';
export { hasReport } from './reports/scan.ts';
export { rulesModule, foldersOf, inspectPrograms } from '../node/index.ts';
export { findCallers, findHoldings } from '../node/index.ts';
export { findWaits, findRoutes, PROBED, watchReads, unknownHostText } from '../node/index.ts';
export type { InputCallers, Origin, Output } from '../node/index.ts';
export type { Holdings, Sighting, Route, Served, Reads } from '../node/index.ts';
export type { ClientTools } from '../node/index.ts';
export { coreOf, hostDifferences, isOnLinux, stacksOf } from '../linux/index.ts';
export { fieldsReadBy } from './checks/rules.ts';
export { describeOf, type Describe } from './describe.ts';
export { launchesOf, type HostLaunch } from './launch.ts';
export { differenceIn } from './difference.ts';
export { programsEntry, type Cluster } from './entry.ts';
export { always as alwaysInvariants } from './checks/rules.ts';
export type {
  Programs,
  Rule,
  Rules,
  RuleTime,
  Shown,
  TimedRule,
  TimedRules,
} from './checks/rules.ts';
export { serverOf, settingsOf } from './phases/processes.ts';
export { programOn, programStates, writeToInput, type ProgramState } from './protocol.ts';
export type { Statement } from '../stand-ins/host.ts';
export type { Item } from '../wire/index.ts';
export { clientFile, withClientFiles } from './phases/client-file.ts';
export { findExit } from './checks/service/exit.ts';
export { waitForRecovery } from './phases/final-check.ts';
export type { StandInView, StandInViews } from './phases/views.ts';
export type { Finally, FinalTools } from './phases/call-finally.ts';
export { Listeners } from './discover.ts';
export { arm, runWhile, sendInput } from './phases/startup.ts';
export { sparing } from './checks/comes-back.ts';
export { isCalm } from './checks/hangs.ts';
export { namingHalfOpen } from './checks/stuck.ts';
export { deadPeerOf } from './network/half-open.ts';
export { recoveryUs } from './checks/progress.ts';
export { isImpaired } from './adapter/impaired.ts';
export { asAdapter, forgetProcess, withAdapters, type AdapterState } from './adapter/process.ts';
export { AdapterSource } from './adapter/source.ts';
export type { LoadModule } from './servers/prepare.ts';
export type { NodeSpec } from './protocol.ts';
export type { KeyedRule } from './checks/observed-states.ts';
export type { KeyedMessage, RuleResult } from '../../rules/index.ts';
export { pathWithArguments } from './path-with-arguments.ts';
export { hasHadFault } from './servers/running.ts';
export { rememberSecretsOf } from './secrets.ts';
