/**
 * Gives each warning about the code under test its run. An entry point repeats the first run that
 * had the warning, with `stop_at_warning`. That run ends in a violation, so it is recorded, told,
 * replayed and shrunk like a failure.
 */
import {
  setAside,
  aside,
  ENDED_EARLY,
  STALLED,
  WARNING_GROUP,
  type Violation,
} from '../../engine/index.ts';
import { OF_CHECKS, warningIdOf } from '../../evidence/index.ts';
import { MEMBER_PROGRESS } from '../../progress/index.ts';
import { tryChanged, type Subject } from '../../load/run/index.ts';
import { isCode, rowOf, type Reason } from '../../reasons/index.ts';
import type { ArtifactPaths } from '../../report/index.ts';
import { setting } from '../../scenario/index.ts';
import { maskSecrets, type Style } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { textHash } from '../../trace/index.ts';
import { failureOf } from '../failure.ts';
import { recordWholeRun, type Failure, type Recording } from '../../play/index.ts';
import { violationOf } from '../from-trace.ts';
import { beside, type Place } from './place.ts';
import { artifactsOf, writeArtifacts } from './save.ts';
import { repeatRun } from '../find/search.ts';
import type { Target } from '../target.ts';
import type { Verdict } from '../verdict/verdict.ts';

export interface WarningRun {
  /** Names the node and the values. */
  readonly message: string;
  readonly paths: Pick<ArtifactPaths, 'trace' | 'markdown'> | null;
}

/** `place` is that of the test's own files, or null if the user wants none. */
interface Destination {
  readonly place: Place | null;
  readonly style: Style;
}

const HASH_DIGITS = 6;

/**
 * The warnings of a verdict that get a run. With `strict`, some of them are reasons. A failed test
 * has a run to show, so its warnings get theirs once it no longer fails.
 */
export function warningIdsOf({ outcome, reasons, warnings = [] }: Verdict): string[] {
  if (outcome === 'failed') return [];
  return [...reasons, ...warnings].flatMap((one) => warningIdOf(one) ?? []);
}

/** Null if the subject already stops at a warning: its runs are what the user wants to see. */
export function stoppingAt(subject: Subject, id: string): Subject | null {
  if (subject.scenario.stop_at_warning !== undefined) return null;
  // A check that has ended early must go on, to show its failure.
  const resumed = (subject.scenario.usual_run?.ended_early ?? [])
    .filter((check) => id === `${ENDED_EARLY}: ${check}`)
    .map((check) => ({ path: ['checked_until', check], value: undefined }));
  return tryChanged(subject, [...resumed, ...setting({ stop_at_warning: id })]);
}

/** `subject` comes from `stoppingAt`. */
function isWarningOf({ scenario }: Subject, violation: Violation | null): violation is Violation {
  if (violation === null) return false;
  const { invariant } = violation;
  if (scenario.stop_at_warning === STALLED) return invariant === MEMBER_PROGRESS;
  const isOfCheck = OF_CHECKS.some((code) => scenario.stop_at_warning === `${code}: ${invariant}`);
  return isOfCheck || invariant.startsWith(WARNING_GROUP);
}

/** The run of a search with this number, up to its warning. */
export async function warningInSearch(
  target: Target,
  id: string,
  run: number,
  isOver: () => boolean,
): Promise<Failure | null> {
  const subject = stoppingAt(target.subject, id);
  if (subject === null || isOver()) return null;
  const isWanted = (violation: Violation | null): boolean => isWarningOf(subject, violation);
  const found = await repeatRun({ ...target, subject }, run, isWanted, isOver).catch(setAside);
  return found && aside(() => failureOf(subject, found));
}

/** Saves the plain run of this seed, up to its warning. */
export function saveWarningOfSeed(
  subject: Subject,
  id: string,
  seed: string,
  destination: Destination,
): WarningRun | null {
  const stopping = stoppingAt(subject, id);
  const seeded = stopping && tryChanged(stopping, setting({ seed }));
  return (
    seeded &&
    saveWarning(
      aside(() => recordWholeRun(seeded, seed)),
      seeded,
      destination,
    )
  );
}

/** `raft-1.raft-entry-lost.msgpack`, beside the files of the test. */
export function warningPlace(place: Place, id: string): Place {
  const [code = id] = id.split(':', 1);
  // The id may come from a journal, so only a known code becomes a part of the path.
  const word = isCode(code) && rowOf(code).isAboutStep ? code : 'warning';
  const name = word === id ? word : `${word}-${textHash(id).slice(0, HASH_DIGITS)}`;
  return beside(place, name);
}

/** `subject` comes from `stoppingAt`. Null if the recorded run has not reached its warning. */
export function saveWarning(
  kept: Recording | null,
  subject: Subject,
  { place, style }: Destination,
): WarningRun | null {
  const violation = kept && violationOf(kept.trace);
  if (kept === null || !isWarningOf(subject, violation)) return null;
  const own = place && warningPlace(place, subject.scenario.stop_at_warning ?? '');
  const paths = own && writeArtifacts(artifactsOf(kept, subject), own, style);
  return { message: violation.message, paths };
}

/** Adds its run to the message and the data of each warning. `runOf` gets the warning's id. */
export function withWarningRuns(
  verdict: Verdict,
  runOf: (id: string) => WarningRun | null,
): Verdict {
  const completed = (one: Reason): Reason => {
    const id = warningIdOf(one);
    const run = id === null ? null : runOf(id);
    return run === null ? one : withRun(one, run);
  };
  const { reasons, warnings } = verdict;
  return {
    ...verdict,
    reasons: reasons.map(completed),
    ...(warnings && { warnings: warnings.map(completed) }),
  };
}

function withRun({ code, data, message }: Reason, run: WarningRun): Reason {
  const { trace, markdown: story } = run.paths ?? {};
  const example = printable(maskSecrets(run.message)).replaceAll('\n', ' ');
  const fields = { example, ...(trace && { trace }), ...(story && { story }) };
  const lines = Object.entries(fields).map(([name, text]) => `\n    ${name}: ${text}`);
  return { code, data: { ...data, ...fields }, message: message + lines.join('') };
}
