/** A single run that goes on after an early warning, or while a program may still recover. */
import { unlessKnown } from '../../engine/index.ts';
import { mayViolate, outageExitWarnings, tallyRun } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import {
  Confirmation,
  failedSeed,
  firstWrongStep,
  followRun,
  playToVerdict,
  remarksOf,
  retesting,
  verdictOf,
  withWrongStep,
  type RepeatCause,
} from '../../pipeline/index.ts';
import { drive } from '../../support/io/index.ts';
import { reason } from '../../reasons/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { openOutput, type Output, type Session } from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import { discardRun, isOnDisk, keepRun, runOne, SLICE } from './run-one.ts';
import type { Plan, RunReport } from './run-one.ts';

/** `written` is the user's scenario. The plan has another if it comes from a regression file. */
export async function runToHarm(
  given: Plan,
  written: Subject,
  flags: RunFlags,
  session: Session,
  interrupted: () => boolean,
): Promise<RunReport> {
  const tell = (line: string): void => session.io.note(`${line}\n`);
  const limits = { isOutOfTime: interrupted, tell };
  let latest: Plan | undefined;
  return retesting({ subject: given.open, seed: given.seed }, tell, async (open) => {
    const plan = latest === undefined ? given : planWith(latest, open);
    const first = await runToVerdict(plan, flags, session, interrupted);
    latest = first.plan;
    const ran = { subject: latest.open, seed: latest.seed };
    const violation = unlessKnown(first.run.violation);
    const confirmation = new Confirmation(written, limits);
    if (violation !== null) {
      const isAccepted = mayViolate(first.prepared.expectation, violation.invariant);
      await confirmation.confirm(failedSeed({ ...ran, violation, isAccepted }, interrupted));
    }
    const report = await toHarm(first, written, flags, session, interrupted);
    const doubt = violation && confirmation.doubtAbout(violation);
    return doubt ? withDoubt(report, doubt) : report;
  });
}

function withDoubt(report: RunReport, doubt: string): RunReport {
  const { failures } = report.verdict;
  const reasons = [...remarksOf(report.verdict), reason('unconfirmed', { doubt })];
  const verdict = verdictOf({ failures, reasons, strict: report.plan.open.scenario.strict });
  return { ...report, verdict, outcome: verdict.outcome };
}

/** Goes on from an early warning to its harm. */
async function toHarm(
  first: RunReport,
  written: Subject,
  flags: RunFlags,
  session: Session,
  interrupted: () => boolean,
): Promise<RunReport> {
  const { plan } = first;
  const { violation } = first.run;
  if (violation === null) return first;
  const play = async (subject: Subject) => ({
    run: await drive(runInSlices(subject.prepare(plan.seed), { interrupted }, SLICE)),
  });
  const repeat = async (subject: Subject) =>
    (await playToVerdict(subject, plan.seed, play, interrupted)).run.violation;
  const followed = await followRun(plan.open, violation, repeat);
  if (followed === null)
    return noting(first, first.trace && firstWrongStep(first.trace, plan.open, written));
  if (followed.harm === null) return { ...first, hasGoneOn: !interrupted() };
  const onward = planWith(plan, followed.subject);
  // This run is known to end, and stopping it would lose the failure.
  const harmed = await runToVerdict(onward, flags, session, () => false);
  if (harmed.run.violation === null) return first;
  return noting(harmed, { ...violation, isEarlyWarning: true });
}

async function runToVerdict(
  plan: Plan,
  flags: RunFlags,
  session: Session,
  interrupted: () => boolean,
): Promise<RunReport> {
  let latest: RunReport | undefined;
  const play = async (subject: Subject, cause?: RepeatCause): Promise<RunReport> => {
    if (latest !== undefined) discardRun(latest);
    if (cause !== undefined) session.io.note(`${repeatText(cause, subject)}\n`);
    latest = await runOne(cause ? planWith(plan, subject) : plan, flags, session, interrupted);
    return latest;
  };
  const last = await playToVerdict(plan.open, plan.seed, play, interrupted);
  const report = await keepRun(last, session, interrupted());
  const { prepared, run, verdict } = report;
  if (run.world.excusedExit === undefined) return report;
  const exits = outageExitWarnings(tallyRun(prepared, run.world));
  return { ...report, verdict: { ...verdict, warnings: [...(verdict.warnings ?? []), ...exits] } };
}

function repeatText(cause: RepeatCause, { scenario }: Subject): string {
  const duration = formatDuration(scenario.duration);
  return {
    length: `the checks need a run of ${duration}, so the same faults are played again`,
    'late-exit': 'a program gives up late in the outage, so the run is repeated with a short one',
    'stops-without-faults': 'the service also stops working without faults, so that run is played',
    interrupted: 'the run was stopped before the programs had had their time to recover',
  }[cause];
}

/** The plan for another run that replaces the files of this one. */
export function planWith(plan: Plan, open: Subject): Plan {
  return {
    ...plan,
    open,
    trace: reopened(plan.trace),
    log: reopened(plan.log),
    metrics: reopened(plan.metrics),
  };
}

function noting(report: RunReport, step: RunReport['firstWrongStep'] | null): RunReport {
  if (!step) return report;
  const failures = report.verdict.failures.map((failure) => withWrongStep(failure, step));
  return { ...report, firstWrongStep: step, verdict: { ...report.verdict, failures } };
}

/** A pipe has received the run up to the warning, and cannot be written again. */
function reopened(output: Output | null): Output | null {
  return output !== null && isOnDisk(output) ? openOutput(output.path, output.format) : null;
}
