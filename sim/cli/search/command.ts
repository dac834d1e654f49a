/** `schism search`: runs the search pipeline and prints the result. */
import {
  checkPlace,
  inconclusiveSearchReasons,
  find,
  placeOf,
  save,
  summaryOf,
} from '../../pipeline/index.ts';
import { throwWithTrace } from '../../pipeline/index.ts';
import { ExitCode, Interruption, LiveLine, noteDeath, type Session } from '../terminal/index.ts';
import { shrinkProgressText } from '../../report/index.ts';
import type { SearchFlags } from './flags.ts';
import { planSearch } from './plan.ts';
import { progressText } from './progress.ts';
import { printSearch, printSearchHead, type SearchResult } from './report.ts';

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
  const line = new LiveLine(io, flags.json === true);
  const interruption = new Interruption(io, 'saving the findings so far');
  const isOutOfTime = () => io.clock() - since >= plan.timeMs;
  const { totals, shortest } = await find(plan, {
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
  const saved = shortest && save(shortest, plan.subject, place, session);
  const ending = { isInterrupted: interruption.isOn, isOutOfTime: isOutOfTime() };
  const result = { plan, totals, saved, ...ending };
  if (flags.json === true) io.print(`${JSON.stringify(summaryOf(plan, result))}\n`);
  else printSearch(result, flags, session);
  return exitCodeOf(result);
}

function exitCodeOf({ saved, isInterrupted, plan, totals }: SearchResult): ExitCode {
  if (isInterrupted) return ExitCode.interrupted;
  if (saved !== null) return saved.isExpected ? ExitCode.ok : ExitCode.violated;
  return inconclusiveSearchReasons(plan, totals).length > 0 ? ExitCode.inconclusive : ExitCode.ok;
}
