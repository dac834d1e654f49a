/** `schism replay`: replays a trace, strictly or leniently. */
import { WARNING_GROUP, type Violation } from '../../engine/index.ts';
import { printable, rareNeeds, rareText } from '../../report/index.ts';
import { missingRules } from '../../evidence/index.ts';
import { isClassFile } from '../../load/registry/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { moduleNamedIn, PROGRAMS, type Prepared } from '../../scenario/index.ts';
import { momentOf, seedText, snapshotEvery, whenText } from '../../trace/index.ts';
import { playWhole, reopen, wholeDifference, wholeRunOf } from '../../trace/index.ts';
import type { Divergence, Moment, ReplayReport, Trace } from '../../trace/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import { inspect } from './inspect.ts';
import { lenient, storyRow } from './lenient.ts';
import { noteStoredScenario } from './stored-scenario.ts';
import type { ReplayFlags } from './flags.ts';
import { count } from '../../report/story/index.ts';
import { flagsText, openTrace, withOwnSecrets } from '../../pipeline/index.ts';
import { authorizeCode, nearestTraces, readTraceFile, wholeTraceOf } from '../input/index.ts';
import { isFile, quoted, referencesIn, secretOf } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { otherHost, type OtherHost } from './host.ts';
import { nodeBuildsText, otherNodeBuild } from './node-builds.ts';
import { isOfOtherRelease, otherReleaseJson, otherReleaseText } from './other-release.ts';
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
  const file = readTraceFile(path, session, command);
  const { isWhole } = file;
  let { trace } = file;
  const { header } = trace;
  if (isOfOtherRelease(trace)) {
    const recorded = printable(header.engine);
    session.io.note(`the trace was recorded by schism ${recorded}; this is ${packageVersion()}\n`);
  }
  await authorizeCode(trace, flags, session);
  checkFlags(trace, flags);
  if (flags.lenient !== true && (flags.prints === true || flags.inspect === true)) {
    const whole = await wholeTraceOf(path, trace, { ...flags, runsCode: true }, session);
    trace = (whole && reopen(whole)) ?? trace;
  }
  trace = await withOwnSecrets(trace);
  const other = flags.lenient === true ? null : await otherHost(trace);
  if (other?.isOtherProgram === true) return notReplayed(path, trace, other, flags, session);
  const inspection = flags.inspect === true ? await inspect(trace, flags, session) : null;
  let prepared: Prepared | undefined;
  try {
    const subject = await openTrace(trace);
    prepared = subject.prepare(header.seed);
    if (flags.json !== true) session.io.print(`${path} · ${seedText(trace)}\n`);
    if (flags.lenient === true) return await lenient(path, trace, subject, flags, session);
    noteStoredScenario(path, trace, [], session);
    const replayed = await watched(path, trace, prepared, flags, session, inspection?.observers);
    if (replayed.report.divergence !== null && header.protocol === PROGRAMS)
      noteLackingSecrets(file.bytes, header.scenario.text, session);
    return strict(path, trace, isWhole, prepared, flags, session, {
      ...replayed,
      report: withRest(replayed.report, trace, subject),
      other,
    });
  } catch (error) {
    // A program that lacks one of its files may not even start.
    if (other?.lacksFile !== true || (prepared && error instanceof UsageError)) throw error;
    return notReplayed(path, trace, other, flags, session);
  } finally {
    inspection?.end();
  }
}

/** After the stored part of an abridged trace, its seed must give the recorded end. */
function withRest(report: ReplayReport, trace: Trace, subject: Subject): ReplayReport {
  const whole = wholeRunOf(trace);
  if (whole === null || report.divergence !== null) return report;
  const run = playWhole(whole, subject.prepare(trace.header.seed));
  const message = wholeDifference(whole, run, !isOfOtherRelease(trace));
  if (message === null) return { ...report, events: run.events, hash: run.hash };
  const divergence = { index: report.events, message, expected: null, actual: null };
  return { ...report, violation: run.violation, divergence };
}

/** Secrets are used early, so the beginning of a long trace is enough. */
const SEARCHED_BYTES = 20_000_000;

function noteLackingSecrets(bytes: Uint8Array, scenario: string, { io }: Session): void {
  const sources = referencesIn(Buffer.from(bytes.subarray(0, SEARCHED_BYTES)).toString('latin1'));
  const lacking = new Set(sources.filter((one) => !secretOf(one)).map(({ name }) => name));
  // Without these, the run would not have started.
  for (const { name } of referencesIn(scenario)) lacking.delete(name);
  if (lacking.size === 0) return;
  const names = printable([...lacking].join(', '));
  io.note(`the recorded run had these secrets, which this one has not read: ${names}\n`);
}

function notReplayed(
  path: string,
  trace: Trace,
  { host, lines }: OtherHost,
  flags: ReplayFlags,
  session: Session,
): ExitCode {
  const { io, paint } = session;
  if (flags.json === true) {
    const divergence = { index: -1, message: lines.join('; ') };
    const result = {
      trace: path,
      outcome: 'diverged',
      seed: trace.header.seed,
      events: 0,
      violation: null,
    };
    // JSON form: If the replay cannot start
    io.print(`${JSON.stringify({ ...result, divergence, host, ...otherReleaseJson(trace) })}\n`);
  } else {
    io.print(`${paint.bad(`${paint.no} diverged`)} since the trace was recorded:\n`);
    io.print(`  ${lines.join('\n  ')}\n`);
    if (isOfOtherRelease(trace)) io.print(otherReleaseText(trace, session));
    io.print(lenientHint);
  }
  return ExitCode.diverged;
}

interface Replayed extends Watched {
  readonly other: OtherHost | null;
}

function strict(
  path: string,
  trace: Trace,
  isWhole: boolean,
  prepared: Prepared,
  flags: ReplayFlags,
  session: Session,
  { report, seen, other }: Replayed,
): ExitCode {
  const { io, paint, call } = session;
  const { divergence, events, hash, violation, notAsked } = report;
  const isAll = isWhole && (trace.footer?.omitted === undefined || wholeRunOf(trace) !== null);
  const outcome = divergence !== null ? 'diverged' : isAll ? 'same' : 'incomplete';
  const { seed } = trace.header;
  const needs = divergence === null ? rareNeeds(trace) : [];
  const nodeBuilds = divergence === null ? undefined : otherNodeBuild(trace);
  if (flags.json === true) {
    const result = { trace: path, outcome, seed, events, hash, violation, divergence, needs };
    const open = notAsked === null ? {} : { notEvaluated: notAsked };
    const host = divergence === null ? undefined : other?.host;
    const since = { host, nodeBuilds, ...(divergence && otherReleaseJson(trace)) };
    // JSON form: An exact replay
    io.print(`${JSON.stringify({ ...result, ...open, ...since, ...seen?.json })}\n`);
  } else if (divergence !== null) {
    io.print(
      `${paint.bad(`${paint.no} diverged`)} ${printable(divergedText(divergence, trace))}\n`,
    );
    io.print(`${seedText(trace)} · the first ${count(events, 'event')} are the same\n`);
    if (other !== null) io.print(`since the trace was recorded:\n  ${other.lines.join('\n  ')}\n`);
    if (nodeBuilds !== undefined) io.print(nodeBuildsText(nodeBuilds));
    io.print(isOfOtherRelease(trace) ? otherReleaseText(trace, session) : likelyCause(trace));
    io.print(trace.footer?.violation ? lenientHint : afterPassHint(trace, call));
  } else {
    const all = isAll
      ? 'the same run'
      : `the ${isWhole ? 'recorded' : 'intact'} part is the same run`;
    const calm = isAll && notAsked === null ? paint.good(paint.yes) : paint.warn(paint.open);
    const what = violation?.invariant.startsWith(WARNING_GROUP) === true ? 'warning' : 'bug';
    const sign = violation === null ? calm : `${paint.bad(paint.no)} the ${what} happened again\n `;
    io.print(`${sign} ${all}: ${comparedText(trace)}\n`);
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

function comparedText(trace: Trace): string {
  if (wholeRunOf(trace) !== null)
    return `the ${trace.events.length} stored events match the trace, as does the hash of all`;
  if (isOfOtherRelease(trace)) return 'times, messages and faults match the trace';
  if (trace.header.states === false) {
    const ends = trace.footer?.stateHashes ? 'final states' : 'initial states';
    return `times, messages, faults and ${ends} match the trace`;
  }
  const sampled = `states every ${snapshotEvery} events and at the end`;
  return `times, messages and faults match the trace, as do ${sampled}`;
}

const lenientHint = 'Add --lenient to ask whether its failure is still there.\n';

/** A run that has not failed has no fix to check, so the user most likely wants a new trace. */
function afterPassHint({ header }: Trace, call: string): string {
  const { file } = header.scenario;
  const lenient = "Add --lenient to check today's code in a run like this one.\n";
  if (!isFile(file)) return lenient;
  const again = `${call} run ${quoted(file)}${flagsText({ seed: header.seed })}`;
  return `${lenient}For a new trace, run this with any flags that you used: ${printable(again)}\n`;
}

/** The likely reasons why a user's protocol diverges from its trace. */
const nondeterminismHint = `
Either the protocol has changed, or a handler is not deterministic: it reads Date, Math.random
or a variable outside its state. Use effects.now() and effects.choose() instead.
`;

function likelyCause({ header }: Trace): string {
  // A class and a WebAssembly module cannot reach the real clock or real randomness.
  if (isClassFile(header.protocol)) return '';
  return moduleNamedIn(header.scenario.text)?.endsWith('.wasm') === false ? nondeterminismHint : '';
}

function divergedText({ index, message }: Divergence, trace: Trace): string {
  if (wholeRunOf(trace) !== null && index === trace.events.length)
    return `after the events that the trace stores: ${message}`;
  return index < 0 ? `at the start: ${message}` : `at event ${index}: ${message}`;
}

function violationText(violation: Violation, moment: Moment): string {
  const { invariant, message } = violation;
  return `${invariant} violated ${whenText(violation, moment)}: ${printable(message)}`;
}
