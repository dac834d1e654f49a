/** Saves a failed run: its trace, its scenario, its reports and its logs. */
import { playNow, type Recording } from '../../play/index.ts';
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  aside,
  EndlessError,
  FINAL_CHECK,
  NotSimulatedError,
  type Violation,
} from '../../engine/index.ts';
import { familyOf, type TimedFault } from '../../faults/index.ts';
import {
  discard,
  openOutput,
  plainStyle,
  UsageError,
  tryToWrite,
  type Style,
} from '../../support/io/index.ts';
import { isSameFile, maskedValue, RunError, withFolderLock } from '../../support/io/index.ts';
import { movedText, withoutSecrets } from '../../load/registry/index.ts';
import {
  acceptTextOf,
  markWrongStep,
  rareNeeds,
  replayStory,
  storyFor,
  saveWriteUp,
  needLines,
  shrinkText,
  writeHtmlReport,
  writeUp,
  type WriteUp,
  type ArtifactPaths,
  type Reported,
  type Told,
} from '../../report/index.ts';
import { mayViolate } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { runsOfErrors, type Found } from '../../search/index.ts';
import { withoutAppendix, type FullStory, type Harm } from '../../report/story/index.ts';
import { joinParts, withSavedBy, withStory, type Trace } from '../../trace/index.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import { warningsIn } from '../find/early-warnings.ts';
import { firstWrongStep } from '../find/follow-through.ts';
import { addLogToError, type LoggedRun } from './inconclusive-log.ts';
import { editedBeside, ownBeside } from './edits.ts';
import { beside, stemOf, type Place } from './place.ts';
import { addToTrace, replaceTrace, saveTrace } from './trace-files.ts';
import type { FinallyExamined } from '../explain/harm.ts';
import { passesWithMoreTime } from '../explain/more-time.ts';
import { machineNeeds, type ShrunkFailure } from '../../shrink/index.ts';
import { originOf, withOrigin, type Origin, type TracedFailure } from '../recheck/origin.ts';
import { checkerOf } from '../saved-secrets.ts';
import { withTimeline } from './as-scenario.ts';
import { recordFailure } from './record.ts';
import type { Target } from '../target.ts';
import { tunedOptionsIn } from '../find/tuning.ts';

interface Artifacts extends Pick<Recording, 'text' | 'hasSchedule' | 'bytes'> {
  readonly storyData: FullStory | null;
  readonly writeUp: WriteUp | null;
}

/** Throws if the files cannot be written or would replace `input`. Call it before the work. */
export function checkPlace(place: Place, input: string): void {
  const stem = stemOf(place);
  if (isSameFile(`${stem}.yaml`, input))
    throw new UsageError(`cannot write ${stem}.yaml: the command reads it; name another file`);
  discard(openOutput(`${stem}.msgpack`, 'trace', [input]));
}

/**
 * Writes the files and returns their paths. The scenario is written only if it reproduces the run.
 * If writing fails, prints a note and returns null, so that the failure is still reported.
 */
export function writeArtifacts(
  artifacts: Artifacts,
  place: Place,
  style: Style,
): ArtifactPaths | null {
  try {
    return saveTrace(
      toldBytes(artifacts),
      place,
      { hasScenario: artifacts.hasSchedule },
      (trace) => writeBeside(trace, artifacts, style, place.hasPage ?? true),
      (line) => style.io.note(line),
    );
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    style.io.note(`${error.message}\n`);
    return null;
  }
}

/** Replaces the trace `old`, and its unedited files. They stay with their test. */
export function refreshArtifacts(path: string, old: Trace, fresh: Artifacts, style: Style): void {
  withFolderLock(dirname(path), () => {
    const [page, markdown] = [ownBeside(path, 'html'), ownBeside(path, 'md')];
    const hasScenario = fresh.hasSchedule && ownBeside(path, 'yaml') !== null;
    const report = path.replace(/\.msgpack$/, '.md');
    if (markdown === null && existsSync(report))
      style.io.note(`${report} stays, and tells the old run\n`);
    const edited = editedBeside(path, old);
    if (edited !== null) style.io.note(`${edited} stays, because it may have edits of yours\n`);
    const { isUnfinished: _, ...test } = old.footer?.savedBy ?? {};
    replaceTrace(path, withSavedBy(toldBytes(fresh), { ...test, hasScenario }));
    const texts = markdown === null ? null : fresh.writeUp;
    writeBeside(path, { ...fresh, hasSchedule: hasScenario, writeUp: texts }, style, page !== null);
  });
}

/** Names the test in the saved trace of a run that has gone past some of that test's invariants. */
export function addOrigin(path: string, trace: Trace, origin: Origin | null, of: Subject): void {
  addToTrace(path, trace, () => {
    const { text } = trace.header.scenario;
    const saved = { text, hasSchedule: true, bytes: readFileSync(path), trace };
    replaceTrace(path, (withOrigin(saved, origin, of) ?? saved).bytes);
  });
}

function toldBytes({ bytes, storyData }: Artifacts): Uint8Array {
  return withStory(bytes, maskedValue(storyData && withoutAppendix(storyData)));
}

function writeBeside(
  trace: string,
  { text, hasSchedule, storyData, writeUp: texts }: Artifacts,
  style: Style,
  hasPage: boolean,
): ArtifactPaths {
  const file = `${trace.replace(/\.msgpack$/, '')}.yaml`;
  const tell = (line: string): void => style.io.note(line);
  const isSaved =
    hasSchedule &&
    tryToWrite(file, 'scenario', movedText(withoutSecrets(text), '.', dirname(file)), tell);
  const scenario = isSaved ? file : null;
  const story = storyData && withoutAppendix(storyData);
  const page = hasPage ? writeHtmlReport(trace, story, style) : null;
  return { scenario, trace, page, ...(texts && saveWriteUp(trace, texts, style)) };
}

/** What is saved of a run without a report of its shrink. It replays the run for its story. */
export function artifactsOf(
  kept: Recording,
  subject: Subject,
  { isShrunk = false, accepting = '' } = {},
): Artifacts {
  const storyData = aside(() => replayStory(kept.bytes, subject.catalogue, null, isShrunk));
  const { invariants } = subject.prepare(kept.trace.header.seed).world;
  return { ...kept, storyData, writeUp: writeUp(kept.trace, storyData, { invariants, accepting }) };
}

/** What is saved of `run`, which is the failure's own run or the one that is told. */
export function shrunkArtifacts(
  saved: SavedFailure,
  run: { readonly kept: Recording; readonly storyData: FullStory | null },
): Artifacts {
  const { kept, storyData } = run;
  const { told: _, ...timed } = saved;
  const { title, violation } = saved;
  const style = { ...plainStyle(), isVerbose: true };
  const remarks = {
    invariants: title === null ? [] : [{ id: violation.invariant, title }],
    accepting: acceptTextOf([saved], style),
    ...(saved.shrunk && { shrinking: shrinkText(kept === saved.kept ? timed : saved, style) }),
  };
  const needs = needLines(saved);
  const story = storyData && { ...storyData, ...(needs.length > 0 && { needs }) };
  return { ...kept, storyData: story, writeUp: writeUp(kept.trace, storyData, remarks) };
}

/** A shrunk failure with its files and the data for its report. */
export interface SavedFailure extends Reported, Pick<ShrunkFailure, 'failure' | 'outage'> {
  readonly found: Found | null;
  readonly kept: Recording | null;
  readonly told?: Told & { readonly kept: Recording };
  readonly paths: ArtifactPaths | null;
}

/** With what calls of `finally` at other moments of its run have shown. */
type ExaminedFailure = TracedFailure & { readonly examined?: FinallyExamined | null };

/** Records a failure and builds its story without writing any file. */
export function describe(shortest: ExaminedFailure, expecting: Subject): SavedFailure {
  const { failure, shrunk, found = null, lengths = [], furtherRuns = 0, examined } = shortest;
  const { subject, seed, timeline } = failure;
  const origin = originOf(shortest, expecting);
  const kept = withOrigin(recordFailure(shortest), origin, subject);
  const violation = (shrunk ?? failure).violation;
  const { world, expectation } = expecting.prepare(seed);
  const { failsBy, requests } = nodeKindOf(subject);
  const lasting = (scenario: Subject['scenario'], run: typeof timeline): Subject['scenario'] => ({
    ...scenario,
    duration: run?.durationUs ?? scenario.duration,
  });
  const countFaults = (all: readonly TimedFault[]) =>
    all.filter(({ fault }) => familyOf(fault.kind) !== null).length;
  return {
    failure,
    ...(shortest.outage && { outage: shortest.outage }),
    violation,
    title: world.invariants.find(({ id }) => id === violation.invariant)?.title ?? null,
    isExpected: mayViolate(expectation, violation.invariant),
    ...(warningsIn(expecting).includes(violation.invariant) && { warning: { furtherRuns } }),
    failsBy,
    found,
    regressionFile: shortest.regressionFile,
    shrunk,
    shrinkError: shortest.shrinkError,
    faults: timeline && {
      before: countFaults((found?.timeline ?? timeline).faults),
      after: countFaults(timeline.faults),
    },
    hasOwnFaults:
      subject.scenario.faults.length + subject.scenario.network_assumptions.partition_probability >
        0 || !!subject.scenario.random_faults,
    requests: requests && {
      before: requests.of(lasting(expecting.scenario, found?.timeline), seed).length,
      after: requests.of(lasting(subject.scenario, timeline), seed).length,
    },
    nodes: clusterSizes(shortest, expecting),
    endsFaultFree: failure.check !== undefined,
    lengths,
    tunedOptions: kept === null ? [] : tunedOptionsIn(subject, kept.text),
    machine:
      kept === null
        ? []
        : machineNeeds(failure, kept.trace, shrunk?.isMinimal !== false && !shrunk?.isRough),
    rare: kept === null ? [] : rareNeeds(kept.trace),
    kept,
    ...storyOf(kept, subject, expecting, shrunk !== null, examined?.harm),
    passesWithMoreTime:
      examined?.passesWithMoreTime ??
      (kept !== null && aside(() => passesWithMoreTime(kept, subject)) === true),
    ...(shortest.hasLongerWithLess && { hasLongerWithLess: true }),
    ...(kept && toldOf(shortest, origin, expecting)),
    paths: null,
  };
}

/** The number of nodes before and after the shrink. */
function clusterSizes(
  { failure, shrunk }: ExaminedFailure,
  written: Subject,
): SavedFailure['nodes'] {
  const { maelstrom, cluster_config: cluster } = written.scenario;
  if (maelstrom !== undefined) {
    const before = maelstrom.node_count;
    return { before, after: failure.subject.scenario.maelstrom?.node_count ?? before };
  }
  return { before: cluster.nodes, after: shrunk?.variant.nodes ?? cluster.nodes };
}

/** `written` is the user's scenario, which does not skip the invariant of a first wrong step. */
function storyOf(
  kept: Recording | null,
  ran: Subject,
  written: Subject,
  isShrunk: boolean,
  harm?: Harm | null,
): Pick<SavedFailure, 'storyData'> & Pick<Told, 'firstWrongStep'> {
  const step = kept && firstWrongStep(kept.trace, ran, written);
  const story = kept && aside(() => replayStory(kept.bytes, ran.catalogue, harm, isShrunk));
  return { firstWrongStep: step, storyData: story && markWrongStep(story, step) };
}

function toldOf(
  { anyOrder }: ShrunkFailure,
  origin: Origin | null,
  expecting: Subject,
): Pick<SavedFailure, 'told'> {
  if (anyOrder === undefined) return {};
  const { failure, shrunk } = anyOrder;
  const kept = withOrigin(recordFailure(anyOrder), origin, failure.subject);
  const story = storyOf(kept, failure.subject, expecting, true);
  const { storyData } = story;
  const violation = kept?.trace.footer?.violation as Violation | undefined;
  return kept && storyData && violation
    ? { told: { ...story, violation, shrunk, kept, storyData } }
    : {};
}

/** Writes the files of a failure. The `expect` of `expecting` applies. */
export function save(
  shortest: ExaminedFailure,
  expecting: Subject,
  place: Place,
  style: Style,
): SavedFailure {
  const saved = describe(shortest, expecting);
  return { ...saved, paths: writeSaved(saved, shortest.failure.subject, place, style) };
}

/** Writes the files of a failure, and beside them those of the run that is told. */
export function writeSaved(
  saved: SavedFailure,
  subject: Subject,
  place: Place,
  style: Style,
): ArtifactPaths | null {
  const { kept, storyData, told, shrunk, violation } = saved;
  const paths = kept && writeArtifacts(shrunkArtifacts(saved, { kept, storyData }), place, style);
  if (paths === null) return null;
  const short = told && writeArtifacts(shrunkArtifacts(saved, told), beside(place, 'told'), style);
  const isOpen = shrunk?.isMinimal === false || shrunk?.canGoFurther === true;
  const unfinished = short && !told.shrunk.isMinimal ? short.trace : isOpen && paths.trace;
  // Only the test can evaluate a rule that could not be copied.
  const isInTest =
    /^(?:always|eventually)\//.test(violation.invariant) || violation.invariant === FINAL_CHECK;
  const canContinue = !isInTest || (subject.scenario.test?.rules.length ?? 0) === 0;
  return {
    ...paths,
    checkedBy: checkerOf(subject),
    ...(short && { told: short }),
    ...(unfinished && canContinue && { unfinished }),
  };
}

/** The run of a search that has thrown this error. Null if no scenario can express it. */
function runOfError({ cause, data }: RunError, target: Target): LoggedRun | null {
  // An untimed run has no timeline, but most limits are also reached without faults.
  const known = cause instanceof Error ? runsOfErrors.get(cause) : undefined;
  const { worldSeed: seed = data.seed ?? target.seed, timeline } = known ?? {};
  const subject = timeline
    ? withTimeline(withoutDrawnFaults(target.subject), seed, timeline)
    : target.subject;
  return subject && { subject, seed };
}

/**
 * Saves the run in which a search reached one of Schism's limits, and returns the path of its
 * trace. Returns null if the run does not reach the limit again.
 */
function saveLimit({ subject, seed }: LoggedRun, place: Place, style: Style): string | null {
  const { text } = subject;
  const parts: Uint8Array[] = [];
  let hasBegun = false;
  const story = storyFor(subject);
  const observers = [story, { begin: () => void (hasBegun = true), afterEvent() {} }];
  try {
    playNow({ subject, seed }, { observers, sink: (part) => void parts.push(part) });
    return null;
  } catch (again) {
    if (!(again instanceof EndlessError) || !hasBegun) return null;
  }
  const bytes = joinParts(parts);
  const kept = { text, hasSchedule: true, bytes, storyData: story.finish(), writeUp: null };
  return writeArtifacts(kept, place, style)?.trace ?? null;
}

/** Rethrows an error from a search, with the paths of its log and, for a limit, its trace. */
export function throwWithTrace(error: unknown, target: Target, place: Place, style: Style): never {
  if (!(error instanceof RunError && error.cause instanceof NotSimulatedError)) throw error;
  const run = runOfError(error, target);
  if (run === null) throw error;
  const trace = error.cause instanceof EndlessError ? saveLimit(run, place, style) : null;
  if (trace !== null) {
    error.message += `\ntrace: ${trace}`;
    error.data.trace = trace;
  }
  addLogToError(error, run, trace === null ? place : { name: '', out: trace }, style);
  throw error;
}
