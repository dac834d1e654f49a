/** `schism search --strategy exhaustive`: runs the model checker and prints the result. */
import { checkPlace, exhaust, expectsViolation, placeOf, save } from '../../pipeline/index.ts';
import { mayViolate } from '../../run/index.ts';
import { ExitCode, Interruption, LiveLine, number, RunError } from '../terminal/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import { planModelCheck } from './exhaust-plan.ts';
import { isIdle, printModelCheck, type ExhaustResult } from './exhaust-report.ts';
import type { SearchFlags } from './flags.ts';
import { printSearchHead } from './report.ts';

/** Returns the exit code. */
export async function exhaustCommand(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const plan = await planModelCheck(file, flags, session);
  const place = placeOf(file, plan.seed, flags.out);
  checkPlace(place, file);
  printSearchHead(plan, flags, session);
  const interruption = new Interruption(io, 'reporting the states explored so far');
  const line = new LiveLine(io, flags.json === true);
  const until = io.clock() + plan.timeMs;
  try {
    const { shortest, ...explored } = await exhaust(plan, {
      isOver: () => interruption.isOn || io.clock() >= until,
      onProgress: (states, depth) => line.show(() => `${number(states)} states, depth ${depth}`),
    }).finally(() => line.clear());
    const saved = shortest && save(shortest, plan.subject, place, session);
    const result = { plan, ...explored, saved };
    printModelCheck(result, flags, session);
    return exitCodeOf(result, interruption.isOn);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new RunError(error, `${plan.file}, exhaustive search`);
  } finally {
    interruption.ignore();
  }
}

function exitCodeOf(result: ExhaustResult, isInterrupted: boolean): ExitCode {
  const { plan, violated, exploration } = result;
  if (violated !== null) {
    const { expectation } = plan.subject.prepare(plan.seed);
    return mayViolate(expectation, violated) ? ExitCode.ok : ExitCode.violated;
  }
  if (isInterrupted) return ExitCode.interrupted;
  if (exploration.reason !== 'complete' || expectsViolation(plan)) return ExitCode.inconclusive;
  return isIdle(exploration) ? ExitCode.inconclusive : ExitCode.ok;
}
