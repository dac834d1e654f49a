/** `schism run --regressions`: a past failure that is still there takes the place of the run. */
import { workOf } from '../../engine/index.ts';
import { tallyRun } from '../../evidence/index.ts';
import { changed, subjectOf } from '../../load/run/index.ts';
import {
  Confirmation,
  expectsViolation,
  recordFailure,
  Regressions,
  remarksOf,
  verdictOf,
  violatedBy,
} from '../../pipeline/index.ts';
import type { Failure } from '../../play/index.ts';
import { removing } from '../../scenario/index.ts';
import type { Io } from '../terminal/index.ts';
import type { Plan, RunReport } from './run-one.ts';
import { planWith } from './to-harm.ts';

interface Asked {
  readonly plan: Plan;
  /** After the run of `plan`: the plan of a failure near a saved run, which replaces a pass. */
  further(report: RunReport): Promise<Plan | null>;
  /** Keeps the run's failure, and adds the answers of the files to its verdict. */
  conclude(report: RunReport): RunReport;
}

export async function askFirst(
  plan: Plan,
  folder: string | undefined,
  io: Pick<Io, 'note'>,
  isOver: () => boolean,
): Promise<Asked> {
  if (folder === undefined || expectsViolation({ subject: plan.open, seed: plan.seed }))
    return { plan, further: () => Promise.resolve(null), conclude: (report) => report };
  const tell = (line: string): void => io.note(`${line}\n`);
  const regressions = new Regressions(folder, plan.open, tell);
  const confirmation = new Confirmation(plan.open, { isOutOfTime: isOver, tell });
  let [failure] = await confirmation.withoutExcused(await regressions.trySaved(isOver));
  const further = async ({ run, prepared, verdict }: RunReport): Promise<Plan | null> => {
    if (failure !== undefined || verdict.failures.length > 0) {
      regressions.close();
      return null;
    }
    const own = { runs: 1, work: workOf(run.world), tally: tallyRun(prepared, run.world) };
    [failure] = await confirmation.withoutExcused(await regressions.tryFurther(own, { isOver }));
    return failure ? planOf(failure, planWith(plan, plan.open), regressions) : null;
  };
  const conclude = (report: RunReport): RunReport => {
    const { trace, verdict: own, prepared } = report;
    if (trace !== null) regressions.keep(trace, report.plan.open);
    if (report.outcome === 'interrupted') return report;
    // A scenario cannot express every order of events, so the run may have missed the failure.
    const missed = own.failures.length === 0 ? failure : undefined;
    const failures = missed ? [violatedBy(missed.violation, prepared.expectation)] : own.failures;
    const reasons = [...regressions.undecided, ...regressions.warnings, ...remarksOf(own)];
    const verdict = verdictOf({ failures, reasons, strict: plan.open.scenario.strict });
    const isUnusable = report.outcome === 'unusable' && failure === undefined;
    return { ...report, verdict, outcome: isUnusable ? 'unusable' : verdict.outcome };
  };
  return { plan: failure ? planOf(failure, plan, regressions) : plan, further, conclude };
}

function planOf(failure: Failure, plan: Plan, regressions: Regressions): Plan {
  const { subject, seed } = failure;
  const kept = recordFailure({ failure, shrunk: null });
  const written = kept?.hasSchedule
    ? subjectOf(kept.text, subject.file, subject.catalogue)
    : subject;
  const open = changed(written, removing('expect'));
  return { ...plan, open, seed, regressionFile: regressions.fileOf(failure) };
}
