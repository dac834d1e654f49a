/** `schism search`: runs the search pipeline and prints the result. */
import {
  checkPlace,
  findDistinct,
  placeOf,
  saveDistinct,
  searchVerdict,
} from '../../pipeline/index.ts';
import { summaryOf, throwWithTrace } from '../../pipeline/index.ts';
import { ExitCode, Interruption, LiveLine, noteDeath } from '../terminal/index.ts';
import { VERDICT_CODES, type Session } from '../terminal/index.ts';
import { shrinkProgressText } from '../../report/index.ts';
import type { SearchFlags } from './flags.ts';
import { planSearch } from './plan.ts';
import { progressText } from './progress.ts';
import { printSearch, printSearchHead } from './report.ts';

/** Returns the exit code. */
export async function searchCommand(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const plan = await planSearch(file, flags, session);
  const place = placeOf(file, plan.seed, flags.out);
  checkPlace(place, file);
  printSearchHead(plan, flags, session);
  const since = io.clock();
  const line = new LiveLine(io);
  const interruption = new Interruption(io, 'saving the findings so far');
  const isOutOfTime = () => io.clock() - since >= plan.timeMs;
  const { totals, failures } = await findDistinct(plan, {
    runs: plan.runs,
    jobs: plan.jobs,
    attempts: plan.shrinkAttempts,
    signal: interruption.signal,
    isOutOfTime,
    onProgress: (seen) => line.show(() => progressText(plan, seen, io.clock() - since)),
    onDeath: noteDeath<string>(io, String),
    shrink: { onShrink: (progress) => line.show(() => shrinkProgressText(progress)) },
  })
    .finally(() => {
      line.clear();
      interruption.ignore();
    })
    .catch((error: unknown) => throwWithTrace(error, plan, place, session));
  const all = saveDistinct(failures, plan, place, session);
  const saved = all[0]?.saved ?? null;
  const isInterrupted = interruption.isOn;
  const verdict = searchVerdict(plan, {
    totals,
    saved,
    others: all.slice(1),
    runs: plan.runs,
    isInterrupted,
  });
  const result = { plan, totals, saved, verdict, all };
  if (flags.json === true) io.print(`${JSON.stringify(summaryOf(plan, result))}\n`);
  else printSearch(result, flags, session);
  return isInterrupted ? ExitCode.interrupted : VERDICT_CODES[verdict.outcome];
}
