/** Shrinks the run of a trace. */
import { basename } from 'node:path';
import { catchOf, keep, searchOf, type Catch, type Kept } from '../../property/index.ts';
import { trySubject, type Subject } from '../../run/index.ts';
import { editScenario } from '../../scenario/index.ts';
import { BLOCK, defaultPortfolio, type Found } from '../../search/index.ts';
import { storyOf, storyText, type Shrunk } from '../../shrink/index.ts';
import { attempts, ExitCode, Interruption, LiveLine, UsageError } from '../terminal/index.ts';
import type { Io, Session } from '../terminal/index.ts';
import { failureText } from '../../report/index.ts';
import {
  caughtIn,
  checkPlace,
  explorations,
  keptText,
  shrinkEither,
  shrunkText,
  writeKept,
} from '../searching/index.ts';
import type { ShrunkTrace, KeptPaths, Place } from '../searching/index.ts';
import { jobsOf, readTraceFile, wholeNumber } from '../input/index.ts';
import type { ShrinkFlags } from './flags.ts';
import type { Jobs } from '../../threads/index.ts';

/** Blocks that are searched for each further violation, at most. */
const BLOCKS = 32;

/** A longer run is not told step by step: `schism explain` shows it. */
const TOLD = 40;

/** Returns the exit code. */
export async function shrinkCommand(
  path: string,
  flags: ShrinkFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const problems: string[] = [];
  const wanted = attempts(problems)(() => wholeNumber('--polish', flags.polish, 1000));
  const jobs = attempts(problems)(() => jobsOf(flags.jobs));
  if (wanted === null || jobs === null) throw new UsageError(problems.join('\n'));
  const { trace } = readTraceFile(path, session);
  const caught = await caughtIn(trace);
  if (caught === null) {
    throw new UsageError(`${path}: no invariant is violated in this trace: nothing to shrink`);
  }
  checkPlace(placeOf(path, flags), path);
  if (flags.json !== true) io.print(`${path} · ${caught.violation.invariant}\n\n`);
  const since = io.clock();
  const interruption = new Interruption(io, 'the best so far is kept');
  const line = new LiveLine(io, flags.json === true);
  const attempt = (other: Catch) =>
    shrinkEither(other, { jobs, line, onStart: interruption.passOn });
  try {
    let best = await attempt(caught);
    if (best === null) {
      io.note(`${path}: its events do not lead to ${caught.violation.invariant} here\n`);
      return ExitCode.diverged;
    }
    const lengths = [best.shrunk.steps.length];
    for (let block = 0; lengths.length < wanted && !interruption.isOn;) {
      const found = await findAnother(caught, block, jobs, io, interruption);
      if (found === null) break;
      block = Math.floor(found.run / BLOCK) + 1;
      const other = await attempt(catchOf(searchable(caught.subject), found));
      if (other === null) continue;
      lengths.push(other.shrunk.steps.length);
      if (other.shrunk.steps.length < best.shrunk.steps.length) best = other;
    }
    const seconds = (io.clock() - since) / 1000;
    report(path, best, lengths, seconds, flags, session);
    return interruption.isOn ? ExitCode.interrupted : ExitCode.ok;
  } finally {
    interruption.ignore();
  }
}

/** Another violation of the same invariant, from this block of the search on. */
async function findAnother(
  { subject: scripted, seed, violation }: Catch,
  first: number,
  jobs: Jobs,
  io: Io,
  interruption: Interruption,
): Promise<Found | null> {
  const subject = searchable(scripted);
  const search = searchOf(subject, { seed });
  const plan = { subject, search, strategy: defaultPortfolio.name, jobs };
  const blocks = { first, runs: (first + BLOCKS) * BLOCK };
  for await (const { found } of explorations(plan, blocks, io, () => interruption.isOn)) {
    if (found?.violation.invariant === violation.invariant) return found;
  }
  return null;
}

/** The scenario without its script, which leads to the violation that is known. */
function searchable(subject: Subject): Subject {
  const text = editScenario(subject.text, [
    { path: ['schedule'], value: undefined },
    { path: ['after_schedule'], value: undefined },
  ]);
  const found = trySubject(text, subject.file, subject.catalogue);
  return typeof found === 'string' ? subject : found;
}

function placeOf(path: string, { out }: ShrinkFlags): Place {
  return { name: `${basename(path).replace(/\.msgpack$/, '')}-shrunk`, out };
}

function report(
  path: string,
  { caught, shrunk }: ShrunkTrace,
  lengths: readonly number[],
  seconds: number,
  flags: ShrinkFlags,
  session: Session,
): void {
  const { io } = session;
  const kept: Kept | null = keep(caught.subject, shrunk, caught.seed);
  const { catalogue } = caught.subject;
  const paths = kept && writeKept({ ...kept, catalogue }, placeOf(path, flags), session);
  if (flags.json === true) {
    io.print(`${JSON.stringify(jsonOf(path, shrunk, lengths, paths))}\n`);
    return;
  }
  const isShort = shrunk.steps.length <= TOLD;
  const block = kept === null ? '' : failureText(kept.trace, false, session);
  io.print(`${isShort ? storyText(shrunk) : block}\n${shrunkText(shrunk, seconds)}\n`);
  if (lengths.length > 1) {
    io.print(`  Lengths of ${lengths.length} violations: ${lengths.join(' ')}\n`);
  }
  if (paths !== null) io.print(`\n${keptText(paths, session)}`);
}

/** See the help of `schism shrink`. */
function jsonOf(
  path: string,
  shrunk: Shrunk,
  lengths: readonly number[],
  paths: KeptPaths | null,
): object {
  return {
    trace: path,
    outcome: shrunk.isMinimal ? 'minimal' : 'interrupted',
    invariant: shrunk.violation.invariant,
    before: shrunk.before,
    after: shrunk.steps.length,
    replays: shrunk.replays,
    lengths,
    steps: storyOf(shrunk).lines.map(({ label, without }) => ({ label, needed: without })),
    shrunk: paths?.trace ?? null,
    scenario: paths?.scenario ?? null,
  };
}
