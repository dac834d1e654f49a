/** `schism replay`: replays a trace, strictly or leniently. */
import { WARNING_GROUP, type Violation } from '../../engine/index.ts';
import { printable, rareNeeds, rareText } from '../../report/index.ts';
import { missingRules } from '../../evidence/index.ts';
import { correctionsSince, storedTrace } from '../../earlier/index.ts';
import { moduleNamedIn, type Correction, type Prepared } from '../../scenario/index.ts';
import { momentOf, seedText, snapshotEvery, whenText } from '../../trace/index.ts';
import type { Divergence, Moment, Trace } from '../../trace/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import { asUndoneIn, correctionsJson, noteEarlierBugs, unrestoredText } from './corrections.ts';
import { inspect } from './inspect.ts';
import { lenient, storyRow } from './lenient.ts';
import { noteStoredScenario } from './stored-scenario.ts';
import type { ReplayFlags } from './flags.ts';
import { count } from '../../report/story/index.ts';
import { openTrace } from '../../pipeline/index.ts';
import { authorizeCode, nearestTraces, readTraceFile } from '../input/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { otherHost, type OtherHost } from './host.ts';
import { nodeBuildsText, otherNodeBuild } from './node-builds.ts';
import { checkFlags, watched, type Watched } from './watched.ts';

const NO_SEED = 'replay takes no --seed, because a trace has its own; name the trace to replay';

/** Returns the exit code. */
export async function replayCommand(
  path: string | undefined,
  flags: ReplayFlags,
  session: Session,
): Promise<ExitCode> {
  const command = flags.lenient === true ? 'replay --lenient' : 'replay';
  if (path === undefined || flags.seed !== undefined) {
    const words = [path, flags.seed].filter((word) => word !== undefined);
    const problem = flags.seed === undefined ? 'name a trace to replay' : NO_SEED;
    throw new UsageError(`${problem}${nearestTraces(words, `${session.call} ${command}`)}`);
  }
  const { trace, isWhole } = readTraceFile(path, session, command);
  const { header } = trace;
  const version = packageVersion();
  if (header.engine !== version) {
    session.io.note(`the trace was recorded by schism ${header.engine}; this is ${version}\n`);
  }
  await authorizeCode(trace, flags, session);
  checkFlags(trace, flags);
  const other = flags.lenient === true ? null : await otherHost(trace);
  if (other?.isOtherProgram === true) return notReplayed(path, trace, other, flags, session);
  const inspection = flags.inspect === true ? await inspect(trace, flags, session) : null;
  let prepared: Prepared | undefined;
  try {
    const subject = await openTrace(trace, flags.lenient === true ? 'retest' : 'replay');
    prepared = subject.prepare(header.seed);
    if (flags.json !== true) session.io.print(`${path} · ${seedText(trace)}\n`);
    if (flags.lenient === true) return await lenient(path, trace, subject, flags, session);
    noteStoredScenario(path, trace, [], session);
    const entry = subject.catalogue.protocols.get(subject.scenario.protocol);
    const corrections = asUndoneIn(entry, correctionsSince(storedTrace(trace), subject));
    noteEarlierBugs(header, corrections, session);
    const replayed = await watched(path, trace, prepared, flags, session, inspection?.observers);
    return strict(path, trace, isWhole, prepared, flags, session, {
      ...replayed,
      other,
      corrections,
    });
  } catch (error) {
    // A program that lacks one of its files may not even start.
    if (other?.lacksFile !== true || (prepared && error instanceof UsageError)) throw error;
    return notReplayed(path, trace, other, flags, session);
  } finally {
    inspection?.end();
  }
}

function notReplayed(
  path: string,
  { header }: Trace,
  { host, lines }: OtherHost,
  flags: ReplayFlags,
  { io, paint }: Session,
): ExitCode {
  if (flags.json === true) {
    const divergence = { index: -1, message: lines.join('; ') };
    const result = {
      trace: path,
      outcome: 'diverged',
      seed: header.seed,
      events: 0,
      violation: null,
    };
    // JSON form: If the replay cannot start
    io.print(`${JSON.stringify({ ...result, divergence, host })}\n`);
  } else {
    io.print(`${paint.bad(`${paint.no} diverged`)} since the trace was recorded:\n`);
    io.print(`  ${lines.join('\n  ')}\n${lenientHint}`);
  }
  return ExitCode.diverged;
}

interface Replayed extends Watched {
  readonly other: OtherHost | null;
  readonly corrections: readonly Correction[];
}

function strict(
  path: string,
  trace: Trace,
  isWhole: boolean,
  prepared: Prepared,
  flags: ReplayFlags,
  { io, paint, call }: Session,
  { report, seen, other, corrections }: Replayed,
): ExitCode {
  const { divergence, events, hash, violation, notAsked } = report;
  const isAll = isWhole && trace.footer?.omitted === undefined;
  const outcome = divergence !== null ? 'diverged' : isAll ? 'same' : 'incomplete';
  const { seed } = trace.header;
  const needs = divergence === null ? rareNeeds(trace) : [];
  const nodeBuilds = divergence === null ? undefined : otherNodeBuild(trace);
  if (flags.json === true) {
    const result = { trace: path, outcome, seed, events, hash, violation, divergence, needs };
    const open = notAsked === null ? {} : { notEvaluated: notAsked };
    const host = divergence === null ? undefined : other?.host;
    const since = { host, nodeBuilds, corrections: correctionsJson(corrections) };
    // JSON form: An exact replay
    io.print(`${JSON.stringify({ ...result, ...open, ...since, ...seen?.json })}\n`);
  } else if (divergence !== null) {
    io.print(`${paint.bad(`${paint.no} diverged`)} ${printable(divergedText(divergence))}\n`);
    io.print(`${seedText(trace)} · the first ${count(events, 'event')} are the same\n`);
    if (other !== null) io.print(`since the trace was recorded:\n  ${other.lines.join('\n  ')}\n`);
    if (nodeBuilds !== undefined) io.print(nodeBuildsText(nodeBuilds));
    const unrestored = unrestoredText(trace.header, corrections);
    // A module's own code may have changed too.
    const isOwn = moduleNamedIn(trace.header.scenario.text) !== null;
    io.print((unrestored ?? '') + (unrestored === null || isOwn ? likelyCause(trace) : ''));
    if (trace.footer?.violation) io.print(lenientHint);
  } else {
    const all = isAll
      ? 'the same run'
      : `the ${isWhole ? 'recorded' : 'intact'} part is the same run`;
    const calm = isAll && notAsked === null ? paint.good(paint.yes) : paint.warn(paint.open);
    const ends = trace.footer?.stateHashes ? 'final states' : 'initial states';
    const sampled = `states every ${snapshotEvery} events and at the end`;
    const compared =
      trace.header.states === false
        ? `times, messages, faults and ${ends} match the trace`
        : `times, messages and faults match the trace, as do ${sampled}`;
    const what = violation?.invariant.startsWith(WARNING_GROUP) === true ? 'warning' : 'bug';
    const sign = violation === null ? calm : `${paint.bad(paint.no)} the ${what} happened again\n `;
    io.print(`${sign} ${all}: ${compared}\n`);
    if (violation !== null) io.print(`  ${violationText(violation, momentOf(trace, violation))}\n`);
    if (notAsked !== null) {
      io.print(
        `  ${notAsked} was violated: ${printable(trace.footer?.violation?.message ?? '')}\n`,
      );
      const why = missingRules(prepared.scenario)?.message;
      io.print(`  ${why ?? 'the scenario no longer has that rule'}\n`);
    }
    io.print(rareText(needs, { io }));
    if (trace.footer?.violation) io.print(storyRow(path, call));
    io.print(`${seedText(trace)} · ${count(events, 'event')} · hash ${hash}\n`);
  }
  if (flags.json !== true && seen?.text) io.print(seen.text);
  if (divergence !== null) return ExitCode.diverged;
  if (!isWhole) return ExitCode.usage;
  return isAll && notAsked === null ? ExitCode.ok : ExitCode.inconclusive;
}

const lenientHint = 'Add --lenient to ask whether its failure is still there.\n';

/** The likely reasons why a user's protocol diverges from its trace. */
const nondeterminismHint = `
Either the protocol has changed, or a handler is not deterministic: it reads Date, Math.random
or a variable outside its state. Use effects.now() and effects.choose() instead.
`;

function likelyCause({ header }: Trace): string {
  const version = packageVersion();
  if (header.engine !== version) {
    return (
      `\nSchism ${header.engine} recorded this trace, and ${version} may run the same code ` +
      `differently: see "Action needed"\nin CHANGELOG.md. If it diverges with ${header.engine} ` +
      'too, the code has changed or is not deterministic.\n'
    );
  }
  // A WebAssembly module cannot reach the real clock or real randomness.
  return moduleNamedIn(header.scenario.text)?.endsWith('.wasm') === false ? nondeterminismHint : '';
}

function divergedText({ index, message }: Divergence): string {
  return index < 0 ? `at the start: ${message}` : `at event ${index}: ${message}`;
}

function violationText(violation: Violation, moment: Moment): string {
  const { invariant, message } = violation;
  return `${invariant} violated ${whenText(violation, moment)}: ${printable(message)}`;
}
