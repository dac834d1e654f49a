/** Asks whether the simulator has caused a counterexample. A property cannot begin anew. */
import { NotSimulatedError } from '../../engine/index.ts';
import { Confirmation, failedRunOf, failedSeed } from '../../pipeline/index.ts';
import type { FailedRun, Retest } from '../../pipeline/index.ts';
import { described } from '../../reasons/index.ts';
import { InconclusiveError, warn } from './evidence.ts';
import { GeneratedScenario } from './generated.ts';
import { blamedIn, runContextOf } from './holds.ts';
import type { Schedule } from './schedule.ts';

type Run = Schedule | GeneratedScenario;

/**
 * Throws an `InconclusiveError` unless the failure stands. It returns a promise only if `canWait`,
 * and if there is something to check.
 */
export function confirmCounterexample(value: Run, canWait: boolean): Promise<void> | undefined {
  const run = blamedIn(value);
  const { violation } = run;
  const confirmation = new Confirmation(runContextOf(run).written ?? run.subject);
  if (violation === null || !confirmation.isNeededFor(violation)) return undefined;
  const failed = failedRunIn(run);
  if (failed === null) return undefined;
  const conclude = (excuse: Retest | null): undefined => {
    if (excuse !== null) throw new InconclusiveError([described('not-simulated', excuse.remedy)]);
    const doubt = confirmation.doubtAbout(violation);
    if (doubt !== undefined) warn(doubt);
  };
  if (!canWait) return conclude(confirmation.excuseNowOf(failed));
  return confirmation.excuseOf(failed).then(conclude, (error: unknown) => {
    if (!(error instanceof NotSimulatedError)) throw error;
    throw new InconclusiveError([described(error.reason, error.message)]);
  });
}

function failedRunIn(run: Run): FailedRun | null {
  const { subject, seed, violation } = run;
  if (run instanceof GeneratedScenario)
    return violation && failedSeed({ subject, seed, violation });
  const failure = run.minimized?.failure ?? run.caught();
  return failure && failedRunOf(failure);
}
