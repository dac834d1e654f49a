/** `schism replay --lenient`: whether the failure of a trace is still there. */
import { basename, dirname } from 'node:path';
import { missingRules } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import {
  answerText,
  countSentences,
  doubtText,
  failureIn,
  knownIn,
  recheck,
  recordFailure,
  isSameFailure,
  telling,
} from '../../pipeline/index.ts';
import { artifactsOf, openTrace, writeArtifacts } from '../../pipeline/index.ts';
import { recordWholeRun } from '../../play/index.ts';
import { derivedOwner, inherited, isRepeated, openOrigin } from '../../pipeline/index.ts';
import {
  checkerOf,
  failedInRun,
  scenarioFileOf,
  unconfirmedSecrets,
  withOrigin,
} from '../../pipeline/index.ts';
import type { Answer, Regression } from '../../pipeline/index.ts';
import { keptText, printable, rareNeeds, rareText } from '../../report/index.ts';
import { count } from '../../report/story/index.ts';
import {
  followPrepared,
  hasViolation,
  momentOf,
  omittedText,
  playWhole,
  replayPrepared,
  whenText,
  wholeRunOf,
} from '../../trace/index.ts';
import type { Trace } from '../../trace/index.ts';
import { noteText, quoted, table } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { ExitCode, Interruption, type Session } from '../terminal/index.ts';
import type { ReplayFlags } from './flags.ts';
import type { Seen } from './inside.ts';
import { noteStoredScenario } from './stored-scenario.ts';
import { asksToWatch, watched } from './watched.ts';

const NEVER_FAILED = 'The recorded run never failed, so this replay has checked no fix.';

/** Names the command that tells a saved failure. */
export function storyRow(path: string, call: string): string {
  return table([['Story', `${call} explain ${quoted(path)}`]]);
}

export async function lenient(
  path: string,
  trace: Trace,
  subject: Subject,
  flags: ReplayFlags,
  session: Session,
): Promise<ExitCode> {
  const { io, paint } = session;
  const { seed } = trace.header;
  const { world, followed, hash } = followPrepared(trace, subject.prepare(seed));
  const known = knownIn(trace, subject);
  const asked = known && (await ask(path, trace, known, session));
  // Skipped events are delays that the scenario may not allow, so a failure is decided by `ask`.
  const whole = wholeRunOf(trace);
  const rest = whole && world.violation === null ? playWhole(whole, subject.prepare(seed)) : null;
  if (rest !== null) io.note(`${omittedText(trace.footer)}, so its seed was also run to the end\n`);
  const violation = asked ? asked.violation : (rest ?? world).violation;
  const missing =
    violation === null ? (missingRules(subject.scenario)?.message ?? doubtOfSecrets(trace)) : null;
  const isOpen =
    missing !== null || (asked ? asked.outcome !== 'not-found' : !!trace.footer?.omitted && !whole);
  const shown = asked?.trace ?? trace;
  const needs = violation === null ? [] : rareNeeds(shown);
  const performed = followed.performed.length;
  const [inexact, skipped] = [followed.inexact.length, followed.skipped.length];
  const isWatched = asksToWatch(flags) && asked?.outcome !== 'cut';
  const failing =
    asked?.violation && asked.path !== null ? { path: asked.path, trace: shown } : null;
  const run = isWatched ? (failing ?? runAgain(path, subject, seed, session)) : null;
  const seen = run && (await watch(run, flags, session));
  if (missing !== null) io.note(`inconclusive: ${missing}\n`);
  const neverFailed = trace.footer !== null && !hasViolation(trace.footer);
  if (flags.json === true) {
    if (neverFailed) io.note(`${NEVER_FAILED}\n`);
    const result = { trace: path, outcome: 'followed', seed, events: performed, hash, violation };
    const answer = asked && {
      outcome: missing !== null && asked.outcome === 'not-found' ? 'untested' : asked.outcome,
      runs: asked.runs,
      trace: asked.path,
      searched: asked.searched ?? 0,
      repeated: asked.repeated ?? null,
      failedInRun: failedInRun(known),
    };
    const counts = { performed, inexact, skipped };
    // JSON form: With `--lenient`
    io.print(`${JSON.stringify({ ...result, followed: counts, needs, answer, ...seen?.json })}\n`);
  } else {
    if (asked === null || session.isVerbose === true) {
      io.print(`followed ${performed} of ${count(trace.events.length, 'event')}: `);
      io.print(`${skipped} skipped, ${inexact} with different content\n`);
    }
    const isGuess = asked ? !isRepeated(known, asked) : skipped > 0;
    const calm = isOpen || isGuess || neverFailed ? paint.warn(paint.open) : paint.good(paint.yes);
    const plain = violation ? 'the run fails now' : 'no invariant is violated';
    if (missing === null)
      io.print(`${violation ? paint.bad(paint.no) : calm} ${asked?.text ?? plain}\n`);
    if (violation !== null) {
      const when = whenText(violation, asked ? momentOf(shown, violation) : 'event');
      const sentence = `${violation.invariant} violated ${when}: ${printable(violation.message)}`;
      io.print(noteText(sentence, session));
    }
    if (neverFailed) io.print(noteText(NEVER_FAILED, session));
    const doubt = asked && missing === null ? doubtText(known, asked) : null;
    if (doubt !== null) io.print(noteText(doubt, session));
    if (asked && session.isVerbose === true)
      io.print(noteText(countSentences(known, asked).join(' '), session));
    io.print(rareText(needs, session));
    if (failing) io.print(storyRow(failing.path, session.call));
    if (seen) io.print(seen.text);
    if (asked?.paths)
      io.print(`\n${keptText({ ...asked.paths, checkedBy: checkerOf(subject) }, session)}`);
  }
  noteStoredScenario(path, trace, violation === null ? [] : subject.scenario.mutants, session);
  if (violation !== null) return ExitCode.violated;
  if (asked?.outcome === 'cut') return ExitCode.interrupted;
  return isOpen ? ExitCode.inconclusive : ExitCode.ok;
}

/** A bug may need the very value of a secret, so a run with another one shows no fix. */
function doubtOfSecrets(trace: Trace): string | null {
  const names = unconfirmedSecrets(trace);
  if (names.length === 0 || trace.footer?.violation === null) return null;
  const why = `the failure was not found, but may need another value of ${names.join(', ')}`;
  return printable(`${why}; to check the fix, run ${scenarioFileOf(trace)} again`);
}

interface Run {
  /** A core file is written beside it. */
  readonly path: string;
  readonly trace: Trace;
}

/** Without a failing run, the flags show what the changed code does in the saved scenario. */
function runAgain(path: string, subject: Subject, seed: string, { io }: Session): Run | null {
  const recording = recordWholeRun(subject, seed);
  if (recording === null) return null;
  io.note('no failing run was saved, so this shows a new run of the same scenario and seed\n');
  return { path, trace: recording.trace };
}

async function watch(
  { path, trace }: Run,
  flags: ReplayFlags,
  session: Session,
): Promise<Seen | null> {
  const prepared = (await openTrace(trace)).prepare(trace.header.seed);
  return (await watched(path, trace, prepared, flags, session)).seen;
}

async function searchNear(known: Regression, { io }: Session): Promise<Answer> {
  const interruption = new Interruption(io, 'finishing the current run');
  try {
    return await recheck(
      known,
      () => interruption.isOn,
      telling((line) => io.note(`${line}\n`)),
    );
  } finally {
    interruption.ignore();
  }
}

/** A trace that still replays exactly is its own answer. Any other failure gets new files. */
async function ask(path: string, trace: Trace, known: Regression, session: Session) {
  const exact = replayPrepared(trace, known.subject.prepare(known.seed), [], packageVersion());
  const hasSameFailure = exact.violation !== null && isSameFailure(known, exact.violation);
  // A trace of an executable names the build that it was recorded with.
  const isSame = exact.divergence === null && hasSameFailure && !trace.footer?.host;
  const answer: Answer = isSame
    ? { outcome: 'still-fails', failure: await failureIn(trace), runs: 1, work: exact.events }
    : await searchNear(known, session);
  const { failure } = answer;
  const recording = failure && !isSame ? recordFailure({ failure, shrunk: null }) : null;
  const search = failure ? inherited(known, failure.violation) : undefined;
  const origin = recording && (await openOrigin(search, known.subject));
  const kept = failure && withOrigin(recording, origin, failure.subject);
  const name = `${basename(path, '.msgpack')}.again`;
  const place = { name, out: `${dirname(path)}/`, owner: derivedOwner('replay', path, trace) };
  const paths = kept && writeArtifacts(artifactsOf(kept, failure.subject), place, session);
  return {
    ...answer,
    text: answerText(known, answer),
    violation: failure?.violation ?? null,
    trace: kept?.trace,
    path: isSame ? path : (paths?.trace ?? null),
    paths,
  };
}
