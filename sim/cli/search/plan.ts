/** Validates the flags and scenario of a search, and derives its budget. */
import {
  budgetOf,
  checkStrategy,
  EXHAUSTIVE,
  portfolioNamed,
  unsearchable,
} from '../../pipeline/index.ts';
import type { SearchBudget, Target } from '../../pipeline/index.ts';
import type { Problem } from '../../scenario/index.ts';
import type { Jobs } from '../../support/threads/index.ts';
import { attempts, chooseSeed, UsageError, type Session } from '../terminal/index.ts';
import { jobsOf, milliseconds, InputError, MOST_RUNS, openSubject } from '../input/index.ts';
import { wholeNumber, withFaultsFlag, withMachineFlag } from '../input/index.ts';
import type { SearchFlags } from './flags.ts';

export interface SearchPlan extends Target, SearchBudget {
  readonly file: string;
  readonly strategy: string;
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
  const budget = attempt(() => limitsOf(flags));
  const jobs = attempt(() => jobsOf(flags.jobs));
  const shrinkAttempts = attempt(() =>
    wholeNumber('--shrink-attempts', flags.shrinkAttempts, MOST_SHRINK_ATTEMPTS),
  );
  const portfolio = attempt(() => portfolioNamed(flags.strategy, [EXHAUSTIVE]));
  const written = await openSubject(file, session, problems, places, flags);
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

function limitsOf(flags: SearchFlags): Pick<SearchPlan, 'runs' | 'work' | 'timeMs'> {
  const { runs, time, untilFail } = flags;
  if (runs !== undefined && untilFail === true) {
    throw new UsageError('--until-fail: cannot be combined with --runs; remove one of them');
  }
  const timeMs = time === undefined ? Infinity : milliseconds('--time', time);
  const stated = runs === undefined ? undefined : wholeNumber('--runs', runs, MOST_RUNS);
  return { ...budgetOf(stated, untilFail === true || time !== undefined), timeMs };
}
