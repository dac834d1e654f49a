/** Traces: record, write, read, replay, compare, explain and export. */
export { playWhole, wholeDifference, wholeRunOf } from './abridged.ts';
export { cycleOf } from './cycle.ts';
export { diffText, diffTraces } from './diff.ts';
export { differences } from './difference.ts';
export { Digest } from './digest.ts';
export type { TracedDraw } from './draws.ts';
export { chainTo, hasTellingStates, mayChangeState } from './chain.ts';
export { explain, causesText, violationText, momentOf, whenText } from './explain.ts';
export type { Moment } from './explain.ts';
export { traceEncoder, unpack, unpackWithBytes } from './file/codec.ts';
export { checksum, frame, frameHead, frameNames, FrameType, magic } from './file/container.ts';
export { foreignFile } from './file/foreign.ts';
export { PAGES_KEPT } from './file/paged.ts';
export { frameHeads, readEnds } from './file/read.ts';
export type { SavedBy, TraceEnds, WholeRun } from './format.ts';
export { hasViolation, isInnerSeed, runIdOf, seedText } from './origin.ts';
export { addingSavedBy, reopen, withSavedBy, withSearch, withStory } from './file/reopen.ts';
export { PAGED_FROM_BYTES, type ByteSource } from './file/read.ts';
export { readFrame, readPaged, readTrace, type ReadResult } from './file/read.ts';
export { joinParts, type Sink } from './file/frames.ts';
export { writeTrace } from './file/write.ts';
export { countOlderTwins, findOldest, wantedOf } from './find.ts';
export { findSimilar, followAsPlayed, followSteps, reachEvent, reachStep } from './follow.ts';
export { stepOf, stepsOf, withFaultsGoingOn, type Step } from './follow.ts';
export { beginLike, giveInputs, isAsPlayed } from './inputs.ts';
export {
  shownVerdicts,
  formatVersion,
  identityOf,
  labelOf,
  nameOf,
  snapshotEvery,
  storySchema,
  textHash,
} from './format.ts';
export type {
  Snapshot,
  Trace,
  TracedNode,
  TracedViolation,
  TraceEvent,
  TraceFooter,
  TraceHeader,
  TraceStart,
  Verdict,
} from './format.ts';
export type { StoryData, StoryLine } from './format.ts';
export { expandSnapshot } from './file/shared-fields.ts';
export { stateHash } from './node-states.ts';
export { holdsWholeRun, omittedText } from './omitted.ts';
export { own, same } from './own.ts';
export { Recorder, verdictsOf, type About } from './recorder.ts';
export type { Divergence, ReplayReport } from './replay.ts';
export { everyone } from './run-scenario.ts';
export { followPrepared, replayPrepared, runInSlices, runScenario } from './run-scenario.ts';
export type { RunObserver, ScenarioRun } from './run-scenario.ts';
export { stateAfter, stateAfterAll, stateAt, type ClusterState } from './state.ts';
export { isSignature, messageFields, nestedText } from './text/nested.ts';
export { jsonTypeOf, shownWords, shownLabel } from './text/json-label.ts';
export { notesIn } from './notes.ts';
export { consequences, eventLine, resolvedLabel } from './text/line.ts';
export { jsonLines, textLines, traceInfo, traceMermaid } from './text/render.ts';
export { traceShiviz } from './text/shiviz.ts';
export { milliseconds, pathText, dropReasonText, fieldText, valueText } from './text/format.ts';
export { briefLog } from './brief-log.ts';
export { messagePackParts } from './file/plain.ts';
export { nothingToCheck, vacuousIn } from './vacuous.ts';
export { checksMissingIn, withChecksOf } from './run-scenario.ts';
