/** The result of a run as text: the story, the verdicts and follow-up commands. */
import { flagsText, warningsIn } from '../../pipeline/index.ts';
import { quoted, table, thrownText, type Session } from '../terminal/index.ts';
import { coveredBy, coveredRows, exitRows, protocolText, tallyRun } from '../../load/run/index.ts';
import { eventLines } from './event-lines.ts';
import {
  earlyWarningText,
  failureText,
  firstWrongStepText,
  formatStory,
  rareText,
  type RareNeed,
  acceptText,
} from '../../report/index.ts';
import type { RunFlags } from './flags.ts';
import type { RunReport, Plan } from './run-one.ts';
import { list, ms } from '../../faults/index.ts';
import { count } from '../../report/story/index.ts';
import { verdictLine, verdictTable } from './verdicts.ts';

/** Printed before the run starts, so that the seed is visible even if the run hangs. */
export function printHead({ open, file, seed }: Plan, flags: RunFlags, session: Session): void {
  const { io, paint } = session;
  if (flags.quiet === true) return;
  const { scenario } = open;
  const { nodes } = scenario.cluster_config;
  const clients = scenario.workload?.clients ?? 0;
  const size = `${count(nodes, 'node')}${clients === 0 ? '' : `, ${count(clients, 'client')}`}`;
  const mutants = scenario.mutants.length === 0 ? '' : ` · with ${list(scenario.mutants)}`;
  const head = `${file} · ${protocolText(scenario)}${mutants} · ${size} · seed ${seed}\n`;
  if (flags.json === true) io.note(head);
  else io.print(`${paint.bold(head.trimEnd())}\n${paint.dim(scenario.name)}\n\n`);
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

export function printResult(outcome: RunReport, flags: RunFlags, session: Session): void {
  const { io, paint } = session;
  const { plan, run, storyData, trace } = outcome;
  if (run.script !== null) io.note(`${plan.file}: ${scriptText(plan.open, run)}\n`);
  const thrown = thrownText(run.world.thrown);
  if (thrown !== '' && (flags.json === true || flags.quiet === true)) io.note(thrown.trimStart());
  if (flags.json === true) return;
  const rare = rareText(needsIn(outcome));
  if (flags.quiet === true) {
    io.print(
      `${verdictLine(outcome, session)}  ${paint.dim(`${plan.file} · ${runIdLine(outcome)}`)}\n`,
    );
    io.print(rare);
    return;
  }
  if (rare !== '') io.print(`${rare}\n`);
  if (flags.verbose > 0 && trace !== null) {
    for (const line of eventLines(trace, flags.verbose > 1)) io.print(line);
    io.print('\n');
  }
  io.print(
    `${formatStory(storyData, session)}\n${verdictTable(outcome, session, flags.verbose > 0)}`,
  );
  if (run.violation !== null && trace !== null) {
    io.print(`\n${failureText(trace, outcome.outcome === 'passed', session, storyData)}`);
  }
  const violated = outcome.outcome === 'passed' ? '' : (run.violation?.invariant ?? '');
  if (warningsIn(plan.open).includes(violated)) {
    io.print(`\n${earlyWarningText(violated, outcome.hasGoneOn === true ? 'same' : 0)}`);
  }
  if (outcome.firstWrongStep) io.print(`\n${firstWrongStepText(outcome.firstWrongStep)}`);
  io.print(thrown);
  io.print(`\n${verdictLine(outcome, session)}\n\n`);
  const isClean = outcome.outcome === 'passed' && run.violation === null;
  const rows = (isClean ? coveredRows : exitRows)(coveredBy(tallyRun(plan.open, run.world)));
  if (rows.length > 0) io.print(table(rows, 8));
  io.print(commands(outcome, flags, session));
  const unexpected = outcome.verdict.failures.filter(({ expected }) => !expected);
  const steps = outcome.firstWrongStep ? [outcome.firstWrongStep] : [];
  if (unexpected.length > 0) io.print(`\n${acceptText([...unexpected, ...steps])}`);
  io.print(`\n${runIdLine(outcome)}\n`);
}

/** Follow-up commands, ready to copy. */
function commands({ plan, run }: RunReport, flags: RunFlags, { call }: Session): string {
  const rows: (readonly [string, string])[] = [];
  if (plan.trace !== null) {
    const path = quoted(plan.trace.path);
    rows.push(['Trace', plan.trace.path], ['Replay', `${call} replay ${path}`]);
    if (run.violation !== null) rows.push(['Explain', `${call} explain ${path}`]);
  } else if (plan.file !== '-') {
    const trace = flags.trace ? '' : ' --no-trace';
    rows.push([
      'Repeat',
      `${call} ${quoted(plan.file)} --seed ${quoted(plan.seed)}${scenarioFlags(flags)}${trace}`,
    ]);
  }
  return rows.map(([name, text]) => `  ${name.padEnd(8)} ${text}\n`).join('');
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
