/** The simulated Node.js: compiles a program, and runs its processes tick by tick. */
export { beginTick, endTick } from './allocation.ts';
export { findCallers, type InputCallers, type Origin, type Output } from './callers/index.ts';
export { layoutOf } from './code/command.ts';
export { codeNow } from './code/index.ts';
export { foldersOf } from './code/located.ts';
export { resultCache, type ResultCache } from './code/results.ts';
export { rulesModule, asExpression } from './code/rules-module.ts';
export { contentOf, distinctEntries, errorFields, expectContentInFields } from './content.ts';
export { UncopyableError } from './content.ts';
export {
  Coverage,
  lcovFolder,
  noteInputKind,
  withoutCoverage,
  type Instrumented,
} from './coverage/index.ts';
export { placeOfLoop, takeStepsInTime } from './endless.ts';
export { HeapWatch } from './heap.ts';
export { findHoldings, type Holdings } from './held/index.ts';
export { TickCache } from './history.ts';
export { compileCommand, compileProgram, getRealmNow, type CompiledProgram } from './host.ts';
export type { Instance } from './inside/instance.ts';
export { unknownHostText } from './inside/net/errors.ts';
export type { ClientTools } from './inside/phases/client.ts';
export { DATA_NOTE, type DataNote } from './inside/phases/data.ts';
export type { Shared, Source, StartOptions } from './inside/running.ts';
export type { Timer, Timers } from './inside/timer-queue.ts';
export { inspectPrograms } from './inspect.ts';
export { isolated } from './patches/isolation.ts';
export { UNOBSERVABLE } from './plain.ts';
export { derivedText, nodeOptionsFor } from './real/compile.ts';
export { EXIT, OBSERVED, SWALLOWED, WORKER_ERROR, type Exit } from './real/names.ts';
export { derivationOf, sourceOf } from './real/names.ts';
export { withOffer } from './real/offer.ts';
export { isDocument, STREAM_MS } from './requests.ts';
export { watchReads, type Reads } from './served/reads.ts';
export type { Route, Served } from './served/routers.ts';
export { findRoutes } from './served/routes.ts';
export { PROBED, type Sighting } from './real/names.ts';
export type { Realm } from './realm.ts';
export { asHost, runtime } from './runtime.ts';
export { callSites, frameOf, isOwn, findWaits } from './waits.ts';
export type { ReplicaCall, ReplicaReport } from './inside/phases/replica.ts';
export type { ReplicaRequest, ReplicaSettings } from './inside/phases/replica.ts';
