/** Saves what programs have printed, for an inconclusive result that the user must debug. */
import { ModuleError, NotSimulatedError, withoutValues, type LogLine } from '../../engine/index.ts';
import { settlerOf, type Subject } from '../../load/run/index.ts';
import { rowOf, type Reason } from '../../reasons/index.ts';
import { saveLog } from '../../report/index.ts';
import { nodeKindOf, RunLog } from '../../scenario/index.ts';
import { RunError, type Style } from '../../support/io/index.ts';
import { runScenario } from '../../trace/index.ts';
import { spare, stemOf, type Place } from './place.ts';
import { unsearchable } from '../target.ts';

export interface LoggedRun {
  readonly subject: Subject;
  readonly seed: string;
}

interface Judged {
  readonly outcome: string;
  readonly reasons: readonly Reason[];
}

/** If the error has ended a run without a verdict, saves its log and names that in the error. */
export function addLogToError(error: unknown, run: LoggedRun, place: Place, style: Style): void {
  if (!(error instanceof RunError && error.cause instanceof NotSimulatedError)) return;
  const log = saveLog(stemOf(spare(place)), logUntil(error.cause, run), style);
  if (log === null) return;
  error.message += `\nlog: ${log}`;
  error.data.log = log;
}

/** Like `unsearchable`, which starts the programs. If they fail to, its error names their log. */
export function checkSearchable(run: LoggedRun, place: Place, style: Style): string[] {
  const { subject, seed } = run;
  try {
    return unsearchable(subject, seed);
  } catch (error) {
    if (!(error instanceof NotSimulatedError)) throw error;
    const stop = new RunError(error, `${subject.file}, seed ${seed}`, { seed });
    addLogToError(stop, run, place, style);
    throw stop;
  }
}

/** If a reason of the verdict calls for it, saves the log of this run and names it there. */
export async function withLog<Verdict extends Judged>(
  verdict: Verdict,
  run: LoggedRun,
  place: Place,
  style: Style,
): Promise<Verdict> {
  const index = verdict.reasons.findIndex(({ code }) => rowOf(code).needsLog);
  const reason = verdict.reasons[index];
  if (reason === undefined || verdict.outcome !== 'inconclusive') return verdict;
  const { lines } = repeat(run);
  await settlerOf(run.subject)();
  const log = saveLog(stemOf(spare(place)), lines, style);
  if (log === null) return verdict;
  const message = `${reason.message}\n    log: ${log}`;
  const named = { ...reason, message, data: { ...reason.data, log } };
  return { ...verdict, reasons: verdict.reasons.with(index, named) };
}

/** Empty if the run does not end in the same way again. */
function logUntil(stop: NotSimulatedError, run: LoggedRun): readonly LogLine[] {
  if (stop.setupLog !== null) return stop.setupLog;
  const { lines, stop: again } = repeat(run);
  const isSame = again !== null && withoutValues(again.message) === withoutValues(stop.message);
  return isSame ? lines : [];
}

interface Repeated {
  readonly lines: readonly LogLine[];
  readonly stop: NotSimulatedError | null;
}

function repeat({ subject, seed }: LoggedRun): Repeated {
  if (nodeKindOf(subject).runsPrograms !== true) return { lines: [], stop: null };
  let log: RunLog | undefined;
  let stop: NotSimulatedError | null = null;
  try {
    const prepared = subject.prepare(seed);
    log = new RunLog(prepared.world.hosts ?? []);
    runScenario(prepared, { observers: [log] });
  } catch (error) {
    if (error instanceof NotSimulatedError) stop = error;
    else if (!(error instanceof ModuleError)) throw error;
  }
  return { lines: log?.finish(stop) ?? [], stop };
}
