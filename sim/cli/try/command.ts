/** Runs `schism try`, and prints its progress and its result. */
import { savedTrace, unconfirmedSecrets } from '../../pipeline/index.ts';
import { maskSecrets } from '../../support/io/index.ts';
import { integerSeed, outcomeText } from '../../pipeline/index.ts';
import { rareLines, recheckCommand } from '../../report/index.ts';
import { coveredText } from '../../evidence/index.ts';
import { messagesOf, preventsPass, type Reason } from '../../reasons/index.ts';
import { count } from '../../report/story/index.ts';
import { failedTexts, tryService, type Progress, type Report } from '../../frontends/try/index.ts';
import { InputError, MOST_RUNS, optionsOf, wholeNumber } from '../input/index.ts';
import { chooseSeed, type ExitCode, Interruption, LiveLine, quoted } from '../terminal/index.ts';
import { attempts, VERDICT_CODES, type Session, type TestFlags } from '../terminal/index.ts';
import { unshrunkText } from '../../pipeline/index.ts';
import { withJunit } from '../testing/index.ts';
import type { TryFlags } from './flags.ts';

export async function tryCommand(
  urls: readonly string[],
  flags: TryFlags,
  session: Session,
): Promise<ExitCode> {
  const { io, exact } = session;
  const read = readFlags(flags, io.env['SCHISM_SEED']);
  const line = new LiveLine(io);
  const interruption = new Interruption(io, 'what was found so far is reported');
  let current = '';
  const progress: Progress = {
    onSummary(text) {
      line.clear();
      if (flags.json !== true) io.print(`${text}\n`);
    },
    onFound: ({ violation, isCostly, tellStory }) =>
      io.note(
        unshrunkText(
          violation,
          isCostly || session.isVerbose === true ? tellStory() : null,
          session,
        ),
      ),
    onStep(step, run) {
      if (run !== undefined) return line.show(() => `${step}: ${count(run, 'run')}`);
      line.clear();
      if (step !== current) io.note(session.paint.dim(`… ${(current = step)}`) + '\n');
    },
  };
  try {
    const options = {
      ...(flags as Omit<TryFlags, keyof TestFlags>),
      ...read,
      urls,
      signal: interruption.signal,
    };
    const about = { file: flags.compose ?? 'package.json', name: 'try' };
    const work = () => tryService(options, progress).finally(() => line.clear());
    const report = await withJunit(flags.junit, about, io, work);
    if (flags.json === true) exact.print(`${JSON.stringify(jsonOf(report))}\n`);
    else io.print(reportText(report, session));
    return VERDICT_CODES[report.verdict.outcome];
  } finally {
    interruption.ignore();
  }
}

function readFlags(flags: TryFlags, seedOfEnv: string | undefined) {
  const problems: string[] = [];
  const attempt = attempts(problems);
  // The stages share the runs, so there must be at least two.
  const runs = attempt(() => wholeNumber('--runs', flags.runs, MOST_RUNS, 2));
  const options = optionsOf({ ...flags, runs: undefined }, problems);
  const seed = attempt(() => integerSeed(chooseSeed(flags.seed, undefined, seedOfEnv)) >>> 0);
  if (problems.length > 0 || runs === null || seed === null) throw new InputError([], problems);
  return { ...options, runs, seed };
}

/** `verdict` holds only a word, so the object is `verdictDetails` here. */
export function jsonOf({ verdict, findings, ...rest }: Report) {
  const mask = (_: string, value: unknown) =>
    typeof value === 'string' ? maskSecrets(value) : value;
  const masked = (all: readonly Reason[]) => JSON.parse(JSON.stringify(all), mask) as Reason[];
  const reasons = masked(verdict.reasons);
  const warnings = verdict.warnings && masked(verdict.warnings);
  return {
    verdict: verdict.outcome === 'interrupted' ? 'inconclusive' : verdict.outcome,
    verdictDetails: { ...verdict, reasons, ...(warnings && { warnings }) },
    ...rest,
    findings: findings.map(({ invariant, ...one }) => ({
      check: invariant,
      ...one,
      note: rareLines(one.needs),
    })),
    doubts: messagesOf(reasons),
  };
}

/** Claims only what a run has tested. */
function passedLines({ untested, dataChecks }: Report, { paint }: Session): string[] {
  const ifTested = (name: string, text: string) =>
    untested.includes(`service/${name}`) ? [] : [text];
  const requests = [
    ...ifTested('no-hang', 'hung'),
    ...ifTested('graceful-shutdown', 'was dropped'),
  ];
  const claims = [
    ...ifTested('no-exit', 'no process exited'),
    ...ifTested('recovery', 'the service recovered'),
    ...(requests.length === 0 ? [] : [`no request ${requests.join(' or ')}`]),
    ...(dataChecks.includes('service/no-lost-write')
      ? ifTested('no-lost-write', 'no write was lost')
      : []),
    ...(dataChecks.includes('service/no-duplicate')
      ? ifTested('no-duplicate', 'no duplicate succeeded')
      : []),
  ].join(', ');
  const passed = claims.replace(/^./, (first) => first.toUpperCase()) || 'No violation';
  const rest = `${paint.warn(paint.open)} Not tested: ${untested.join(', ')}.`;
  return [`${paint.good(paint.yes)} ${passed}.`, ...(untested.length === 0 ? [] : [rest])];
}

function reachedLines({ reached }: Report): string[] {
  if (reached === null) return [];
  const { succeeded, failed, tables } = reached;
  return [
    ...(succeeded.length === 0 ? [] : [`  Succeeded without faults: ${succeeded.join(', ')}`]),
    ...(failed.length === 0 ? [] : [`  Did not succeed: ${failedTexts(failed).join(', ')}`]),
    ...(tables.length === 0 ? [] : [`  Tables written: ${tables.join(', ')}`]),
  ];
}

function testLines({ file, command, variables }: NonNullable<Report['test']>): string[] {
  const lacking = Object.entries(variables).map(([name, what]) => `${name} (${what})`);
  const first = `  First set ${lacking.join(', ')} in .env or in the environment.`;
  return [`Wrote ${file}`, ...(lacking.length === 0 ? [] : [first]), `  ${command}`];
}

const STRICT_NOTE = '  That test is strict: it is inconclusive as long as these warnings apply.';

function reportText(report: Report, session: Session): string {
  const { paint, call } = session;
  const { verdict, readyMs, runs, virtualMs, faults, hits, requests, findings, test, seed } =
    report;
  const sent = Object.keys(requests).length > 0 && { requests };
  const covered = { runs, virtualMs, faults, hits, operations: {}, newStates: null, ...sent };
  const checkText = (trace: string): string => {
    const saved = savedTrace(trace);
    const needsTest = saved !== null && unconfirmedSecrets(saved).length > 0;
    return needsTest && test !== null ? test.command : recheckCommand(trace, session);
  };
  const ms = readyMs ?? 0;
  const ready = `Ready after ${ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`}.`;
  const lines = [
    ...(runs === 0 ? [] : [`${ready} ${coveredText(covered)}. Seed ${seed}.`]),
    ...(verdict.outcome === 'passed'
      ? [...passedLines(report, session), ...reachedLines(report)]
      : []),
    ...findings.flatMap(({ message, needs, trace, page }) => [
      `${paint.bad(paint.no)} ${message}`,
      ...rareLines(needs).map((line) => `  ${line}`),
      ...(trace === null ? [] : [paint.dim(`  Explain   ${call} explain ${quoted(trace)}`)]),
      ...(page === null ? [] : [paint.dim(`  Report    ${page}`)]),
      ...(trace === null ? [] : [`  Check fix ${checkText(trace)}`]),
    ]),
    ...(verdict.outcome === 'failed' ? reachedLines(report).map((one) => paint.dim(one)) : []),
    ...verdict.reasons.map(
      ({ message }) => `${outcomeText('inconclusive', session)}: ${maskSecrets(message)}`,
    ),
    ...messagesOf(verdict.warnings ?? []).map((message) => `  warning: ${maskSecrets(message)}`),
    ...(test === null ? [] : testLines(test)),
    ...(test !== null && verdict.warnings?.some((one) => preventsPass(one, true))
      ? [STRICT_NOTE]
      : []),
  ];
  return lines.map((one) => `${one}\n`).join('');
}
