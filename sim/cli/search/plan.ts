/** Validates the flags and the scenario of a search. */
import {
  EXHAUSTIVE,
  checkSearchable,
  limitingStarts,
  loadingOf,
  placeOf,
  type Target,
  type TestOptions,
} from '../../pipeline/index.ts';
import type { Problem } from '../../scenario/index.ts';
import { attempts, chooseSeed, type Session } from '../terminal/index.ts';
import { InputError, openSubject, optionsOf } from '../input/index.ts';
import type { SearchFlags } from './flags.ts';

export interface SearchPlan extends Target {
  readonly file: string;
  readonly strategy: string;
}

/** Throws one UsageError that lists all problems with the flags and the scenario. */
export async function planSearch(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<{ readonly plan: SearchPlan; readonly options: TestOptions }> {
  const problems: string[] = [];
  const places: Problem[] = [];
  if (flags.runs !== undefined && flags.untilFail === true) {
    problems.push('--until-fail: cannot be combined with --runs; remove one of them');
  }
  const options = optionsOf(flags, problems, [EXHAUSTIVE]);
  const loading = loadingOf(file, options, session);
  const subject = await limitingStarts(loading, () =>
    openSubject(file, session, problems, places, options),
  );
  const own = subject?.scenario.seed;
  const seed = attempts(problems)(() => chooseSeed(flags.seed, own, session.io.env['SCHISM_SEED']));
  if (subject !== null && seed !== null) {
    const place = placeOf(file, seed, options.out);
    const whys = await limitingStarts(loading, () =>
      checkSearchable({ subject, seed }, place, session),
    );
    problems.push(...whys.map((why) => `${file}: ${why}`));
  }
  if (problems.length > 0 || !subject || !seed) throw new InputError(places, problems);
  return {
    plan: { file, subject, seed, strategy: flags.strategy },
    options: flags.untilFail === true ? { ...options, runs: Infinity } : options,
  };
}
