/** Runs the user's programs as nodes of a simulated cluster. */
export { BundleError } from './code/build.ts';
export { takeCheck } from './code/checked.ts';
export { rulesModule } from './code/rules-module.ts';
export { differenceIn } from './difference.ts';
export { bytesOf } from './disk/content.ts';
export type { Disk } from './disk/disk.ts';
export { filesOf } from './disk/stored.ts';
export { programsEntry, type Cluster } from './entry.ts';
export { inspectPrograms } from './inspect.ts';
export type {
  Programs,
  Rule,
  Rules,
  RuleTime,
  Shown,
  TimedRule,
  TimedRules,
} from './invariants.ts';
export { writeToInput, type ProgramState, type Seat } from './protocol.ts';
export {
  alonePackages,
  EVERY_PACKAGE,
  isKnownToRepeat,
  rememberThatRepeats,
  setAlonePackages,
  takeSharedPackages,
} from './sharing.ts';
export { findCallers, type Callers } from './places/callers.ts';
export type { Statement } from './stand-ins/postgres-server/statements.ts';
export { findWaits } from './waits.ts';
export type { Item } from './decoders/parts.ts';
export { clientFile } from './phases/client-file.ts';
export type { ClientTools } from './inside/phases/client.ts';
export { findExit } from './service/exit.ts';
export type { Finally, FinalTools } from './phases/call-finally.ts';
export { portOpenedBy } from './phases/late-servers.ts';
export { UNKNOWN_HOST } from './inside/net/errors.ts';
