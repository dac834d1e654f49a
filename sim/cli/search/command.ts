/** `schism search`: runs the search pipeline and prints the result. */
import { checkPlace, coveredIn, placeOf, summaryOf } from '../../pipeline/index.ts';
import { table, type ExitCode, type Session } from '../terminal/index.ts';
import { exitCodeOf, testInTerminal, withJunit, writeVerdict } from '../testing/index.ts';
import type { SearchFlags } from './flags.ts';
import { planSearch } from './plan.ts';
import { printSearch, printSearchHead } from './report.ts';
import { reproduceRows } from './reproduce.ts';

/** Returns the exit code. */
export async function searchCommand(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const began = io.clock();
  const tested = await withJunit(flags.junit, { file, name: 'search' }, io, async () => {
    const { plan, options } = await planSearch(file, flags, session);
    const { text: input, scenario } = plan.subject;
    const asked = { ...options, input, scenario };
    const place = { ...placeOf(file, plan.seed, options.out, asked), hasPage: flags.html };
    checkPlace(place, file);
    printSearchHead(plan, flags, session);
    const command = { target: plan, options, place, began, printsWitnesses: flags.json !== true };
    return { plan, ...(await testInTerminal(command, session)) };
  });
  writeVerdict(io, { ...tested.verdict, covered: coveredIn(tested.plan, tested.totals) });
  const result = { ...tested, saved: tested.failures[0] ?? null };
  const rows = reproduceRows(result, flags, session);
  if (flags.json === true) io.note(table(rows));
  // JSON form: A random search
  if (flags.json === true) io.print(`${JSON.stringify(summaryOf(tested.plan, result))}\n`);
  else printSearch(result, rows, flags, session);
  return exitCodeOf(tested);
}
