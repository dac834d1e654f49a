/** The engine's exports. */
export { assert, AssertionError, ModuleError } from './assert.ts';
export { Choices, type Bounds } from './choices/choices.ts';
export { ChoiceClass, choiceClasses } from './choices/classes.ts';
export { expireLeases, hasOverdueLease, overdueBefore } from './choices/lateness.ts';
export type { DnsView, Kernel } from './network/kernel.ts';
export { enabled, mayHappen } from './choices/may-happen.ts';
export { timed, valueOf } from './choices/strategy.ts';
export type { DrawKey, Enabled, RunInfo, Strategy } from './choices/strategy.ts';
export { clone, deepFreeze, isForkable, merged, pick } from './clone.ts';
export { acrossBorder, isOfUser, SentCopies, sharingIn, stateCopyOf, type Copy } from './copies.ts';
export { sentCopiesFor } from './copies.ts';
export { noteUnchecked, uncheckedOf } from './unchecked.ts';
export { admitRequest } from './nodes/dispatch.ts';
export { canonical, isEqual } from './equal.ts';
export { erase } from './erase.ts';
export { escapeHtml } from './escape-html.ts';
export { EventQueue } from './event-queue.ts';
export {
  clientName,
  byAge,
  EventKind,
  kindNames,
  LONGEST_US,
  nodeName,
  payloadType,
} from './event.ts';
export type { Answer, EventRecord, FaultAction, Payload, PendingEvent } from './event.ts';
export type { Struck } from './event.ts';
export { MOST_PENDING } from './event-queue.ts';
export { fingerprintText } from './fingerprint.ts';
export { finish, hashPlain, hex32, mix, mixNumber, mixString } from './hash.ts';
export { failureId, failureKey, legacyKindOf, withoutValues } from './identity.ts';
export { showsDefect } from './defects.ts';
export { isNarrowedFrom, narrowedKey, NO_CATCH, NO_LISTENER } from './identity.ts';
export { aliasKeysOf, isFormerKey, storedAliases } from './aliases.ts';
export type { Alias } from './monitor.ts';
export type { FaultSpan, KnownEffects } from './world-interface.ts';
export {
  accepts,
  continuesAfter,
  unlessKnown,
  type KnownEntry,
  type KnownFailure,
} from './known.ts';
export type { AnyMessage, StreamPart } from './message.ts';
export {
  createWatchers,
  forkWatchers,
  handlersDoNotThrow,
  isEventual,
  isEventuallyRule,
  vacuousBy,
} from './monitor.ts';
export type {
  Diagnoser,
  Fact,
  Finding,
  Invariant,
  Monitor,
  Violation,
  Watcher,
} from './monitor.ts';
export type { Mutant } from './mutant.ts';
export {
  actorName,
  alongWords,
  contentHash,
  keptContentHash,
  contentWords,
  describeCommand,
  describeMessage,
  eventIdentity,
  eventLabel,
  eventStem,
  findPending,
  firstTwinDue,
} from './names.ts';
export { latencyOf, latencyShapes, type LatencyShape } from './network/latency.ts';
export { defaultNetwork, drop, Network, pass } from './network/network.ts';
export type { NetworkConfig, Packet, Rule, Verdict } from './network/network.ts';
export { removeParts, resetOf, streamOf } from './network/streams.ts';
export { cutWrites } from './network/cut.ts';
export type { CutWrite, WriteInFlight } from './network/kernel.ts';
export { retransmit } from './network/transport.ts';
export { forkClients } from './nodes/clients.ts';
export type { ClientsConfig, HistorySink, Queueing, Workload } from './nodes/clients.ts';
export { Clock } from './nodes/clock.ts';
export type {
  ErrorAnswer,
  ErrorEffects,
  ErrorHit,
  ErrorPlan,
  ErrorSource,
} from './network/error-replies.ts';
export { fileCallNames, type FileCallName } from './nodes/failpoints.ts';
export type { ExitEffects, ExitLog } from './world-interface.ts';
export type { Failpoint, FileCall, FileEffects, SlowSync } from './nodes/failpoints.ts';
export { defaultDisk, Disk } from './nodes/disk.ts';
export type { DiskConfig, Outgoing, PowerLoss, Write } from './nodes/disk.ts';
export type {
  CallSource,
  Frames,
  ClassDetails,
  StoryMessage,
  WithClassDetails,
} from './nodes/class-details.ts';
export { jointMembershipChanges, membershipChanges } from './membership-changes.ts';
export { hastenSync, startSync } from './nodes/effects.ts';
export { crash, kill, pause, resume } from './nodes/lifecycle.ts';
export { SCRIPTED_COMMANDS } from './nodes/clients.ts';
export { ClientRuntime, disarm, NodeRuntime, timerId } from './nodes/node.ts';
export type { TimerRecord } from './nodes/node.ts';
export { signAs, signatureCheck } from './nodes/signatures.ts';
export { switchTwin } from './nodes/twin.ts';
export type { Panel, PanelCell, PanelRow } from './panel.ts';
export { isTimer, PendingEvents } from './pending-events.ts';
export { DEEPEST, isMapping, isObject, isRecord, isScalar, oddityIn } from './plain.ts';
export type { Note, NoteKinds, WriteNote } from './notes.ts';
export type {
  AnyProtocol,
  Authenticator,
  ClientEffects,
  ClientId,
  ClientProtocol,
  Command,
  Completion,
  Effects,
  Forkable,
  Handlers,
  LogEvent,
  NodeId,
  Observation,
  OpenStream,
  Plain,
  PlainChange,
  Protocol,
  Request,
  RequestId,
  Response,
  Signature,
  WriteToken,
} from './protocol.ts';
export { run, runPrefix, runWithPauses, SLICE_WORK } from './run.ts';
export type { EndReason, Limits, PrefixFailure, PrefixStep, RunResult } from './run.ts';
export { FINAL_CHECK, LEAST_HANG_US, OPERATIONS_END } from './bounds.ts';
export { aside, setAside, stepsAside } from './aside.ts';
export { ensure, isSimulatorBug, latestBug, simulatorBug, throwBugSince } from './simulator-bug.ts';
export {
  EndlessError,
  NotSimulatedError,
  takeSteps,
  type LogLine,
  type StopCode,
} from './steps.ts';
export type { NamedFacts, PlainKind, RecordFacts } from './run-facts/kinds.ts';
export type { AttackLack, RaftSuspicion, ServiceLack } from './run-facts/kinds.ts';
export { addFact, countOf, countsOf, hasFact, namesIn, recordsIn } from './run-facts/tally.ts';
export { runFact, tallyOf, type RunFact, type Tally } from './run-facts/tally.ts';
export { endingIn, endOf, checkAtStop, waitsForProgress } from './check-invariants.ts';
export type { NodeStatus, NodeView, Observer, SendRecord, WorldView } from './view.ts';
export type { Adversary, Director, Shows, WorldConfig } from './world-interface.ts';
export { RECOVERY_US, recoveryUs } from './recovery.ts';
export { World } from './world.ts';
export { endSearchFaults, UnderSearch } from './under-search.ts';
export { dueAt, dueBefore, firstInTime } from './choices/in-time.ts';
export type { LogView, RaftObservation } from './logs.ts';
export { exactJson, exactText } from './plain.ts';
export { classWorkOf, programWorkOf, rebuildWorkOf, shrinkWorkOf, workOf } from './work.ts';
export { leftOf, noteRefusal, spend, type StatedBounds } from './stated-bounds.ts';
export { noteOmittedDecisions, omitsDecisions } from './omitted-fields.ts';
export { copierOf, type Copier } from './nodes/copier.ts';
export type { Draws } from './choices/draws.ts';
export type { ShownOperation } from './monitor.ts';
export { ENDED_EARLY } from './warnings.ts';
export { NODE_DOWN, WARNING_GROUP, warningIdsIn, warningsOfMonitor } from './warnings.ts';
export { QUORUM_UNSTATED, TIMEOUT_UNSTATED } from './outcomes.ts';
export { CHECK_CUT, IDLE_LAG, LONG_TIMER, STALL_EXCUSED, STALLED } from './outcomes.ts';
export { isUnnamed, longestTimeoutUs } from './outcomes.ts';
export { adoptOutcomes, faultsToCome, isAwaited, noteOutcome, outcomesIn } from './outcomes.ts';
export { noteAbandoned, stallCheckOf, stopsAt } from './outcomes.ts';
export type { AddedPhase, CheckEnding, CheckNote, CheckOutcome } from './check-outcome.ts';
export type { WhyUndecided } from './check-outcome.ts';
export type { FormerCheckKind } from './run-facts/kinds.ts';
export type { Warning, WarningSource } from './warnings.ts';
export { factsIn } from './nodes/noted-facts.ts';
export { writeStopsIn, type WriteStop } from './nodes/write-stops.ts';
export { isWork, type WithWork, type WorkEffects } from './nodes/background.ts';
export { protocolKey } from './identity.ts';
export type { RuleDoubt, RuleMisuse } from './run-facts/kinds.ts';
export { MALFORMED_LIE, SPOILED_EVIDENCE } from './warnings.ts';
export { noteHit, type Hit, type HitEffects, type Mark } from './hits.ts';
export { BORROWED_LIE, EXCEPTION_AFTER_LIE } from './warnings.ts';
export type { LieDoubt } from './check-outcome.ts';
export type { Parser } from './nodes/class-details.ts';
export { drain, type Work } from './slices.ts';
