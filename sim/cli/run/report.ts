/** The result of a run as text: the story, the verdicts and follow-up commands. */
import type { Violation } from '../../engine/index.ts';
import { widthOf } from '../../support/io/index.ts';
import { flagsText, verdictAfterFailures, warningsIn } from '../../pipeline/index.ts';
import { headText, quoted, table, thrownText, type Session } from '../terminal/index.ts';
import { coveredBy, coveredText, exitRows, tallyRun } from '../../evidence/index.ts';
import { protocolText } from '../../load/run/index.ts';
import { eventLines } from './event-lines.ts';
import {
  causeText,
  type Cause,
  formatStory,
  rareText,
  type RareNeed,
  acceptText,
} from '../../report/index.ts';
import type { RunFlags } from './flags.ts';
import type { RunReport, Plan } from './run-one.ts';
import { list, ms } from '../../faults/index.ts';
import { count, SHORT_RUN } from '../../report/story/index.ts';
import { verdictLine, verdictTable } from './verdicts.ts';

/** Printed before the run starts, so that the seed is visible even if the run hangs. */
export function printHead({ open, file, seed }: Plan, flags: RunFlags, session: Session): void {
  const { io } = session;
  if (flags.quiet === true) return;
  const { scenario } = open;
  const { nodes } = scenario.cluster_config;
  const clients = scenario.workload?.clients ?? 0;
  const size = `${count(nodes, 'node')}${clients === 0 ? '' : `, ${count(clients, 'client')}`}`;
  const mutants = scenario.mutants.length === 0 ? '' : ` · with ${list(scenario.mutants)}`;
  const head = `${file} · ${protocolText(scenario)}${mutants} · ${size} · seed ${seed}\n`;
  if (flags.json === true) io.note(head);
  else io.print(headText(head, scenario.name, session));
}

/** One sentence on why the run failed, for CI annotations. */
export function reasonOf({ verdict }: Pick<RunReport, 'verdict'>): string {
  const [violation] = verdict.failures;
  if (violation === undefined) return 'the expected violation did not occur';
  return `${violation.invariant} is violated: ${violation.message}`;
}

export function needsIn({ verdict }: RunReport): readonly RareNeed[] {
  return verdict.failures[0]?.needs ?? [];
}

/** `page`: the path of the HTML report, if one was written. */
export function printResult(
  outcome: RunReport,
  page: string | null,
  flags: RunFlags,
  session: Session,
): void {
  const { io, paint } = session;
  const { plan, run, storyData, trace } = outcome;
  if (run.script !== null) io.note(`${plan.file}: ${scriptText(plan.open, run)}\n`);
  const thrown = thrownText(run.world.thrown);
  if (thrown !== '' && (flags.json === true || flags.quiet === true)) io.note(thrown.trimStart());
  if (flags.json === true) return;
  const rare = rareText(needsIn(outcome), session);
  if (flags.quiet === true) {
    io.print(
      `${verdictLine(outcome, session)}  ${paint.dim(`${plan.file} · ${runIdLine(outcome)}`)}\n`,
    );
    io.print(rare);
    return;
  }
  if (flags.verbose > 0 && trace !== null) {
    for (const line of eventLines(trace, flags.verbose > 1)) io.print(line);
    io.print('\n');
  }
  const isVerbose = flags.verbose > 0;
  const { violation } = run;
  if (violation === null) io.print(`${formatStory(storyData, session)}\n`);
  else io.print(causeText(causeOf(outcome, violation), session));
  if (violation === null || isVerbose) io.print(verdictTable(outcome, session, isVerbose) + '\n');
  if (thrown !== '') io.print(`${thrown.replace(/^\n/, '')}\n`);
  // The first line of a violation has said that the run fails.
  const isSaid = outcome.outcome === 'failed' && violation !== null && !violation.isKnown;
  if (isSaid) io.print(verdictAfterFailures(outcome.verdict, session));
  else io.print(`${verdictLine(outcome, session)}\n\n`);
  const isClean = outcome.outcome === 'passed' && violation === null;
  const covered = coveredBy(tallyRun(plan.open, run.world));
  const rows = isClean ? [['Covered', coveredText(covered)] as const] : [];
  io.print(table([...rows, ...exitRows(covered)], 8, widthOf(session)));
  const unexpected = outcome.verdict.failures.filter(({ expected }) => !expected);
  const steps = outcome.firstWrongStep ? [outcome.firstWrongStep] : [];
  if (unexpected.length > 0) io.print(acceptText([...unexpected, ...steps], session));
  io.print(`${commands(outcome, page, flags, session)}\n${runIdLine(outcome)}\n`);
}

function causeOf(report: RunReport, violation: Violation): Cause {
  const { plan, prepared, storyData, trace, hasGoneOn, firstWrongStep = null } = report;
  const isWarning = warningsIn(plan.open).includes(violation.invariant);
  return {
    violation,
    title: prepared.world.invariants.find(({ id }) => id === violation.invariant)?.title ?? null,
    isExpected: report.outcome === 'passed',
    ...(isWarning && { warning: { furtherRuns: hasGoneOn === true ? 'same' : 0 } }),
    firstWrongStep,
    rare: needsIn(report),
    kept: trace && { trace },
    storyData,
  };
}

/** Follow-up commands, ready to copy. */
function commands(
  { plan, run, outcome }: RunReport,
  page: string | null,
  flags: RunFlags,
  { call }: Session,
): string {
  const rows: (readonly [string, string])[] = [];
  if (plan.trace !== null) {
    const path = quoted(plan.trace.path);
    rows.push(page === null ? ['Trace', plan.trace.path] : ['Report', page]);
    const hasBug = outcome === 'failed' && run.violation !== null;
    if (!hasBug) rows.push(['Replay', `${call} replay ${path}`]);
    // Only a short run is told whole.
    const isLong = hasBug && run.events > SHORT_RUN;
    if (isLong) rows.push(['Shrink', `${call} shrink ${path}`]);
    if (hasBug) rows.push(['Check fix', `${call} replay ${path} --lenient`]);
  } else if (plan.file !== '-') {
    const trace = flags.trace ? '' : ' --no-trace';
    rows.push([
      'Repeat',
      `${call} ${quoted(plan.file)} --seed ${quoted(plan.seed)}${scenarioFlags(flags)}${trace}`,
    ]);
  }
  const width = Math.max(8, ...rows.map(([name]) => name.length));
  return rows.map(([name, text]) => `  ${name.padEnd(width)} ${text}\n`).join('');
}

/** For a command that repeats the run. */
export function scenarioFlags({ machine, faults, bounds, skip, bin, strict }: RunFlags): string {
  return flagsText({ machine, faults, bounds, skip, bin, strict });
}

/** The last line of the report, which identifies the run. */
function runIdLine({ plan, run }: RunReport): string {
  const { events, virtualUs, hash } = run;
  return `seed ${plan.seed} · ${count(events, 'event')} · ${ms(virtualUs)} · hash ${hash}`;
}

/** Says which step of the schedule could not be performed, and why. */
export function scriptText({ scenario }: Plan['open'], { script }: RunReport['run']): string {
  const { step, reason } = script ?? { step: 0, reason: '' };
  const written = scenario.schedule[step];
  const words = typeof written === 'string' ? ` ("${written}")` : '';
  return `step ${step + 1} of the schedule${words} cannot be performed: ${reason}`;
}
