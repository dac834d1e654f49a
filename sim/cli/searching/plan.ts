/** What a search is told to do, checked: its scenario, its budget, its strategies. */
import { openScenario, wantsViolation, type Subject } from '../../run/index.ts';
import { catalogue } from '../../registry/index.ts';
import { PROGRAMS, type Problem } from '../../scenario/index.ts';
import { scheduleProblem, searchOf } from '../../property/index.ts';
import type { Probe, Search } from '../../search/index.ts';
import type { Jobs } from '../../threads/index.ts';
import { attempts, chooseSeed, UsageError, type Session } from '../terminal/index.ts';
import { jobsOf, milliseconds, Mistakes, scenarioText, wholeNumber } from '../input/index.ts';
import type { SearchFlags } from './flags.ts';
import { EXHAUSTIVE, portfolioNamed } from './strategies.ts';

export interface SearchPlan {
  readonly file: string;
  readonly subject: Subject;
  readonly search: Search;
  readonly seed: string;
  readonly strategy: string;
  /** Infinity: until something is violated, or the time is over. */
  readonly runs: number;
  /** Wall-clock milliseconds; Infinity: however long it takes. */
  readonly timeMs: number;
  readonly jobs: Jobs;
  readonly polish: number;
}

const DEFAULT_RUNS = 20_000;
export const MOST_RUNS = 1e12;
const MOST_POLISH = 1000;

/** Throws a UsageError that says all that is wrong with the flags, or with the scenario. */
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
  const polish = attempt(() => wholeNumber('--polish', flags.polish, MOST_POLISH));
  const portfolio = attempt(() => portfolioNamed(flags.strategy, [EXHAUSTIVE]));
  const subject = await openSubject(file, session, problems, places);
  const own = subject?.scenario.seed;
  const seed = attempt(() => chooseSeed(flags.seed, own, session.io.env['SCHISM_SEED']));
  if (flags.bounds !== undefined) problems.push('--bounds: is for --strategy exhaustive only');
  if (subject !== null && seed !== null) {
    problems.push(...unsearchable(subject, seed).map((why) => `${file}: ${why}`));
  }
  if (problems.length > 0 || !budget || !subject || !portfolio || !jobs || !polish || !seed) {
    throw new Mistakes(places, problems);
  }
  const search = searchOf(subject, { seed, portfolio });
  return { file, subject, search, seed, strategy: flags.strategy, ...budget, jobs, polish };
}

/** The scenario, ready to be searched; null: the lists have what is wrong with it, and where. */
export async function openSubject(
  file: string,
  session: Session,
  problems: string[],
  places: Problem[],
): Promise<Subject | null> {
  const text = attempts(problems)(() => scenarioText(file, session));
  if (text === null) return null;
  const opened = await openScenario(text, file, catalogue);
  if (opened.ok) return opened.open;
  places.push(...opened.problems);
  return null;
}

function budgetOf(flags: SearchFlags): Pick<SearchPlan, 'runs' | 'timeMs'> {
  const { runs, time, untilFail } = flags;
  if (runs !== undefined && untilFail === true) {
    throw new UsageError('--until-fail knows no limit: leave --runs out, or --until-fail');
  }
  const timeMs = time === undefined ? Infinity : milliseconds('--time', time);
  if (runs !== undefined) return { runs: wholeNumber('--runs', runs, MOST_RUNS), timeMs };
  const isOpen = untilFail === true || time !== undefined;
  return { runs: isOpen ? Infinity : DEFAULT_RUNS, timeMs };
}

/** Why a search of this scenario would be in vain. */
export function unsearchable(subject: Subject, seed: string): string[] {
  const { scenario } = subject;
  const { world, continues } = subject.prepare(seed);
  const problems: string[] = [];
  if (world.invariants.length === 0) {
    problems.push(
      `nothing is to be checked: ${scenario.protocol} has no invariants; ` +
        'its module exports them as `invariants`, or a workload with `invariants:` asks for ' +
        'what clients see (schism list invariants)',
    );
  }
  const why = scheduleProblem(subject, seed);
  if (why !== null) problems.push(why);
  else if (!continues) {
    problems.push(
      `there is nothing to search: the run stops behind its schedule ` +
        '(after_schedule: stop); leave that out, or run the scenario',
    );
  }
  return problems;
}

/** Whether the scenario wants something to be violated. */
export function expectsViolation({ subject, seed }: Pick<SearchPlan, 'subject' | 'seed'>): boolean {
  return wantsViolation(subject.prepare(seed).expectation);
}

/** Programs show no roles, epochs or logs: abstract states and most probes say nothing of them. */
export function hasPrograms({ scenario }: Subject): boolean {
  return scenario.protocol === PROGRAMS;
}

export function probesOf(subject: Subject, { probes = [] }: Search): readonly Probe[] {
  return probes.filter(({ id }) => !hasPrograms(subject) || id === 'restart');
}
