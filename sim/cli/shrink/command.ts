/** `schism shrink`: shrinks the failing run of a trace and prints the result. */
import { basename } from 'node:path';
import {
  checkPlace,
  derivedOwner,
  failureIn,
  failuresText,
  improve,
  openTrace,
  originOfTrace,
  save,
  unfinished,
} from '../../pipeline/index.ts';
import { lengthOf, minimize, UNLIMITED } from '../../shrink/index.ts';
import type { Failure } from '../../play/index.ts';
import type { SavedFailure, Target } from '../../pipeline/index.ts';
import { shrinkProgressText, toldJson, toldStory } from '../../report/index.ts';
import type { ShrinkProgress } from '../../report/index.ts';
import { missingRules } from '../../evidence/index.ts';
import { tryChanged } from '../../load/run/index.ts';
import { removing } from '../../scenario/index.ts';
import { storyOf, storyText, type Shrunk } from '../../shrink/steps/index.ts';
import { attempts, ExitCode, Interruption, LiveLine, UsageError } from '../terminal/index.ts';
import type { Session } from '../terminal/index.ts';
import { withOwnSecrets } from '../../pipeline/index.ts';
import { authorizeCode, jobsOf, readTraceFile, wholeNumber } from '../input/index.ts';
import type { ShrinkFlags } from './flags.ts';

/** Returns the exit code. */
export async function shrinkCommand(
  path: string,
  flags: ShrinkFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const problems: string[] = [];
  const wanted = attempts(problems)(() =>
    wholeNumber('--shrink-attempts', flags.shrinkAttempts, 1000),
  );
  const jobs = attempts(problems)(() => jobsOf(flags.jobs));
  if (wanted === null || jobs === null) throw new UsageError(problems.join('\n'));
  const { trace } = readTraceFile(path, session, 'shrink');
  await authorizeCode(trace, flags, session);
  const given = await withOwnSecrets(trace);
  const failure = await failureIn(given);
  if (failure === null) {
    throw new UsageError(
      `${path}: no invariant is violated in this trace, so there is nothing to shrink`,
    );
  }
  const { invariant } = failure.violation;
  const giveUp = (code: ExitCode, outcome: string, message: string) => {
    // JSON form: If nothing was shrunk
    if (flags.json === true) io.print(`${JSON.stringify({ trace: path, outcome, invariant })}\n`);
    io.note(`${path}: ${message}\n`);
    return code;
  };
  const missing = missingRules(failure.subject.scenario)?.message ?? null;
  const { invariants } = failure.subject.prepare(failure.seed).world;
  if (missing !== null && invariants.every(({ id }) => id !== invariant)) {
    return giveUp(ExitCode.inconclusive, 'inconclusive', `${invariant} was violated; ${missing}`);
  }
  const place = {
    name: `${basename(path).replace(/\.msgpack$/, '')}-shrunk`,
    out: flags.out,
    owner: derivedOwner('shrink', path, given),
  };
  checkPlace(place, path);
  if (flags.json !== true) io.print(`${path} · ${invariant}\n\n`);
  const interruption = new Interruption(io, 'saving the shortest run so far');
  const { signal } = interruption;
  const line = new LiveLine(io);
  const onShrink = (progress: ShrinkProgress) => line.show(() => shrinkProgressText(progress));
  try {
    // This command continues where the allowance of a test has ended a shrink.
    const shrink = { allowance: UNLIMITED, onShrink };
    const first = await minimize(failure, { jobs, signal, ...shrink });
    if (first.shrunk === null) {
      return interruption.isOn
        ? giveUp(ExitCode.interrupted, 'interrupted', 'interrupted before a shorter run was found')
        : giveUp(
            ExitCode.diverged,
            'diverged',
            `replaying its events no longer violates ${invariant}`,
          );
    }
    const shortest = await improve(
      { ...first, found: null, lengths: [lengthOf(first)] },
      searchable(failure),
      0,
      { attempts: wanted, jobs, signal, shrink },
    );
    line.clear();
    const origin = await originOfTrace(given, await openTrace(given));
    const where = interruption.isOn ? unfinished(place) : place;
    const saved = save({ ...shortest, found: null, origin }, failure.subject, where, session);
    report(path, saved, shortest.shrunk ?? first.shrunk, flags, session);
    return interruption.isOn ? ExitCode.interrupted : ExitCode.ok;
  } finally {
    line.clear();
    interruption.ignore();
  }
}

/** The scenario without its schedule, which would only lead to the same violation again. */
function searchable({ subject, seed }: Failure): Target {
  return { subject: tryChanged(subject, removing('schedule', 'after_schedule')) ?? subject, seed };
}

function report(
  path: string,
  saved: SavedFailure,
  shrunk: Shrunk,
  flags: ShrinkFlags,
  session: Session,
): void {
  const { io } = session;
  const { lengths, paths, faults, failsBy } = saved;
  if (flags.json === true) {
    const result = {
      trace: path,
      outcome: shrunk.isMinimal ? 'minimal' : 'interrupted',
      invariant: shrunk.violation.invariant,
      before: shrunk.before,
      after: shrunk.steps.length,
      replays: shrunk.replays,
      lengths,
      steps: storyOf(shrunk).lines.map(({ label, without }) => ({ label, needed: without })),
      story: toldStory(saved),
      told: toldJson(saved, paths),
      shrunk: paths?.trace ?? null,
      scenario: paths?.scenario ?? null,
    };
    // JSON form: A shrunk trace
    io.print(`${JSON.stringify(result)}\n`);
    return;
  }
  const byStep = faults === undefined && failsBy === 'events' && saved.told === undefined;
  const remarks = byStep && session.isVerbose === true ? `\n${storyText(shrunk)}\n` : '';
  io.print(failuresText([saved], session, { remarks }));
}
