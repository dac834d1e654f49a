/** Validates the flags and scenario of a search, and derives its budget. */
import {
  checkStrategy,
  DEFAULT_RUNS,
  EXHAUSTIVE,
  portfolioNamed,
  unsearchable,
} from '../../pipeline/index.ts';
import type { Target } from '../../pipeline/index.ts';
import type { Problem } from '../../scenario/index.ts';
import type { Jobs } from '../../support/threads/index.ts';
import { attempts, chooseSeed, UsageError, type Session } from '../terminal/index.ts';
import { jobsOf, milliseconds, InputError, MOST_RUNS, openSubject } from '../input/index.ts';
import { wholeNumber, withFaultsFlag, withMachineFlag } from '../input/index.ts';
import type { SearchFlags } from './flags.ts';

export interface SearchPlan extends Target {
  readonly file: string;
  readonly strategy: string;
  /** Infinity means until a violation or the time limit. */
  readonly runs: number;
  /** The wall-clock limit in milliseconds, or Infinity. */
  readonly timeMs: number;
  readonly jobs: Jobs;
  readonly shrinkAttempts: number;
}

const MOST_SHRINK_ATTEMPTS = 1000;

/** Throws one UsageError that lists all problems with the flags and the scenario. */
export async function planSearch(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<SearchPlan> {
  const problems: string[] = [];
  const places: Problem[] = [];
  const attempt = attempts(problems);
  const budget = attempt(() => budgetOf(flags));
  const jobs = attempt(() => jobsOf(flags.jobs));
  const shrinkAttempts = attempt(() =>
    wholeNumber('--shrink-attempts', flags.shrinkAttempts, MOST_SHRINK_ATTEMPTS),
  );
  const portfolio = attempt(() => portfolioNamed(flags.strategy, [EXHAUSTIVE]));
  const written = await openSubject(file, session, problems, places);
  const onMachine = written && attempt(() => withMachineFlag(written, flags.machine));
  const subject = written && attempt(() => withFaultsFlag(onMachine ?? written, flags.faults));
  if (subject !== null) attempt(() => checkStrategy(subject, flags.strategy));
  const own = written?.scenario.seed;
  const seed = attempt(() => chooseSeed(flags.seed, own, session.io.env['SCHISM_SEED']));
  if (flags.bounds !== undefined) problems.push('--bounds: applies only to --strategy exhaustive');
  if (subject !== null && seed !== null) {
    problems.push(...unsearchable(subject, seed).map((why) => `${file}: ${why}`));
  }
  if (
    problems.length > 0 ||
    !budget ||
    !subject ||
    !portfolio ||
    !jobs ||
    !shrinkAttempts ||
    !seed
  ) {
    throw new InputError(places, problems);
  }
  return { file, subject, seed, strategy: flags.strategy, ...budget, jobs, shrinkAttempts };
}

function budgetOf(flags: SearchFlags): Pick<SearchPlan, 'runs' | 'timeMs'> {
  const { runs, time, untilFail } = flags;
  if (runs !== undefined && untilFail === true) {
    throw new UsageError('--until-fail: cannot be combined with --runs; remove one of them');
  }
  const timeMs = time === undefined ? Infinity : milliseconds('--time', time);
  if (runs !== undefined) return { runs: wholeNumber('--runs', runs, MOST_RUNS), timeMs };
  const isOpen = untilFail === true || time !== undefined;
  return { runs: isOpen ? Infinity : DEFAULT_RUNS, timeMs };
}
