/** `schism run --regressions`: a past failure that is still there takes the place of the run. */
import { changed, subjectOf } from '../../load/run/index.ts';
import { expectsViolation, recordFailure, Regressions } from '../../pipeline/index.ts';
import { removing } from '../../scenario/index.ts';
import type { Io } from '../terminal/index.ts';
import type { Plan, RunReport } from './run-one.ts';

interface Asked {
  readonly plan: Plan;
  readonly isFailing: boolean;
  keep(report: RunReport): void;
}

export async function askFirst(
  plan: Plan,
  folder: string | undefined,
  io: Pick<Io, 'note'>,
  isOver: () => boolean,
): Promise<Asked> {
  if (folder === undefined || expectsViolation({ subject: plan.open, seed: plan.seed }))
    return { plan, isFailing: false, keep() {} };
  const regressions = new Regressions(folder, plan.open, (line) => io.note(`${line}\n`));
  const keep = ({ trace, plan: { open } }: RunReport) => {
    if (trace !== null) regressions.keep(trace, open);
  };
  const [failure] = await regressions.ask(isOver);
  if (failure === undefined) return { plan, isFailing: false, keep };
  const { subject, seed } = failure;
  const kept = recordFailure({ failure, shrunk: null });
  const written = kept?.hasSchedule
    ? subjectOf(kept.text, subject.file, subject.catalogue)
    : subject;
  const open = changed(written, removing('expect'));
  return { plan: { ...plan, open, seed }, isFailing: true, keep };
}
