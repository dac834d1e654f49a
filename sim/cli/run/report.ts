/** The result of a run as text: the story, the verdicts and follow-up commands. */
import { checkerOf } from '../../pipeline/index.ts';
import type { Violation } from '../../engine/index.ts';
import { noteText, widthOf } from '../../support/io/index.ts';
import { warningsIn } from '../../pipeline/index.ts';
import { headText, quoted, table, type Session } from '../terminal/index.ts';
import { coveredBy, coveredRow, exitRows, tallyRun } from '../../evidence/index.ts';
import { mutantTexts, protocolText } from '../../load/run/index.ts';
import { latencyRows } from './latency.ts';
import { lessonText } from './lesson-text.ts';
import { reproduceRows, seedLabel } from './reproduce.ts';
import { eventLines } from './event-lines.ts';
import {
  causeText,
  type Cause,
  formatStory,
  foundAgainText,
  layOutFailure,
  passedFaultModelNote,
  rareText,
  type RareNeed,
  acceptText,
} from '../../report/index.ts';
import type { RunFlags } from './flags.ts';
import type { RunReport, Plan } from './run-one.ts';
import { list, ms } from '../../faults/index.ts';
import { count, SHORT_RUN, thrownText } from '../../report/story/index.ts';
import { verdictLine, verdictTable } from './verdicts.ts';

/** Printed before the run starts, so that the seed is visible even if the run hangs. */
export function printHead(plan: Plan, flags: RunFlags, session: Session): void {
  const { open, file } = plan;
  const { io } = session;
  if (flags.quiet === true) return;
  const { scenario } = open;
  const { nodes } = scenario.cluster_config;
  const clients = scenario.workload?.clients ?? 0;
  const size = `${count(nodes, 'node')}${clients === 0 ? '' : `, ${count(clients, 'client')}`}`;
  const mutants = scenario.mutants.length === 0 ? '' : ` · with ${list(mutantTexts(scenario))}`;
  const head = `${file} · ${protocolText(scenario)}${mutants} · ${size} · ${seedLabel(plan)}\n`;
  if (flags.json === true) io.note(head);
  else io.print(headText(head, file, scenario.name, session));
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
  const hasStory = flags.json !== true && flags.quiet !== true;
  const thrown = hasStory ? null : thrownText(run.world);
  if (thrown !== null) io.note(`${thrown}\n`);
  const reproduce = reproduceRows(outcome, flags, session);
  const briefly = outcome.outcome === 'failed' ? table(reproduce) : '';
  if (flags.json === true) return io.note(briefly);
  const rare = rareText(needsIn(outcome), session);
  if (flags.quiet === true) {
    io.print(
      `${verdictLine(outcome, session)}  ${paint.dim(`${plan.file} · ${runIdLine(outcome)}`)}\n`,
    );
    io.print(rare);
    io.note(briefly);
    return;
  }
  if (flags.verbose > 0 && trace !== null) {
    for (const line of eventLines(trace, flags.verbose > 1)) io.print(line);
    io.print('\n');
  }
  const isVerbose = flags.verbose > 0;
  const { violation } = run;
  const covered = coveredBy(tallyRun(plan.open, run.world));
  const details = [
    violation === null || isVerbose ? `${verdictTable(outcome, session, isVerbose)}\n` : '',
    foundAgainText(plan.regressionFile),
  ].join('');
  if (outcome.outcome === 'failed' && violation !== null && !violation.isKnown) {
    const parts = {
      failures: [causeOf(outcome, violation)],
      found: details + noteText(`Found with ${runIdLine(outcome)}`, session),
      rows: [...reproduce, ...shrinkRows(outcome, session)],
      besides: table(exitRows(covered), undefined, widthOf(session)),
      warnings: outcome.verdict.warnings,
      paths: plan.trace && {
        trace: plan.trace.path,
        scenario: null,
        page,
        checkedBy: checkerOf(plan.open),
      },
    } as const;
    io.print(layOutFailure(parts, session));
    return;
  }
  if (violation === null) io.print(`${formatStory(storyData, session)}\n`);
  else io.print(causeText(causeOf(outcome, violation), session));
  const { lesson } = plan.open.scenario;
  if (lesson !== undefined) io.print(lessonText(lesson, plan.file, session));
  const isClean = outcome.outcome === 'passed' && violation === null;
  const note = isClean ? passedFaultModelNote(plan.open.scenario, covered) : null;
  io.print(`${details}${verdictLine(outcome, session)}\n`);
  io.print(`${note === null ? '' : noteText(note, session)}\n`);
  const rows = isClean ? [coveredRow(covered, session)] : [];
  const latency = violation === null && outcome.figures ? latencyRows(outcome.figures) : [];
  io.print(table([...rows, ...latency, ...exitRows(covered)], 8, widthOf(session)));
  const unexpected = outcome.verdict.failures.filter(({ expected }) => !expected);
  const steps = outcome.firstWrongStep ? [outcome.firstWrongStep] : [];
  if (unexpected.length > 0) io.print(acceptText([...unexpected, ...steps], session));
  const commands = [...traceRows(outcome, page, session), ...reproduce];
  io.print(`${table(commands, 8)}\n${runIdLine(outcome)}\n`);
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

type Row = readonly [string, string];

function traceRows(report: RunReport, page: string | null, { call }: Session): Row[] {
  const { plan, storedEvents } = report;
  const { trace } = plan;
  if (trace === null) return [];
  const first = `the first ${count(storedEvents ?? 0, 'event')}`;
  const stored = `${first}; a replay regenerates the rest, and --out keeps all`;
  return [
    ...(storedEvents === undefined ? [] : [['Stored', stored] as const]),
    page === null ? ['View', `${call} view ${quoted(trace.path)}`] : ['Report', page],
    ['Replay', `${call} replay ${quoted(trace.path)}`],
  ];
}

/** A short run is told whole, unless it has many lies. */
function shrinkRows({ plan: { trace }, run, storyData }: RunReport, { call }: Session): Row[] {
  const told = new Set(storyData.moments.flatMap(({ events = [] }) => events));
  const isWhole = run.world.adversary === null || told.size > (run.violation?.event ?? -1);
  if (trace === null || (run.events <= SHORT_RUN && isWhole)) return [];
  return [['Shrink', `${call} shrink ${quoted(trace.path)}`]];
}

/** Identifies the run. */
function runIdLine({ plan, run }: RunReport): string {
  const { events, virtualUs, hash } = run;
  return `${seedLabel(plan)} · ${count(events, 'event')} · ${ms(virtualUs)} · hash ${hash}`;
}

/** Says which step of the schedule could not be performed, and why. */
export function scriptText({ scenario }: Plan['open'], { script }: RunReport['run']): string {
  const { step, reason } = script ?? { step: 0, reason: '' };
  const written = scenario.schedule[step];
  const words = typeof written === 'string' ? ` ("${written}")` : '';
  const keys = scenario.retired?.map(({ key }) => key).join(' or ');
  const cause = keys === undefined ? '' : `; it may have needed ${keys}, which Schism now ignores`;
  return `step ${step + 1} of the schedule${words} cannot be performed: ${reason}${cause}`;
}
