/** The public names of `schism`. */
export { program, search, simulate } from './frontends/simulate/index.ts';
export type {
  ClientTools,
  ComposeOptions,
  FinalTools,
  FaultName,
  Faults,
  Passed,
  Program,
  ProgramOptions,
  Searched,
  SearchOptions,
  SharedOptions,
  Covered,
  Simulated,
  SimulateOptions,
} from './frontends/simulate/index.ts';
export type { CreateNode, Host, HostDisk, HostedNode, SimulatedHost } from './classes/index.ts';
export type {
  CounterAdapter,
  ListAppendAdapter,
  LogAdapter,
  RegisterAdapter,
  SetAdapter,
  TransactionStep,
} from './programs/maelstrom/index.ts';
export type { ReplicaAdapter } from './programs/replicas/index.ts';
export { NoEffect } from './programs/node/observe.ts';
