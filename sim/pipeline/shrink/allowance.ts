/** How much a shrink may spend on a shorter story, in proportion to its test; see `workOf`. */

export interface Allowance {
  /** After this much work, a timed shrink only removes faults and behaviours of the machine. */
  readonly total: number;
  /** What a pass may spend without a gain. */
  readonly inVain: number;
}

export const UNLIMITED: Allowance = { total: Infinity, inVain: Infinity };

/** A shrink does not economize until it has done this much, which takes a few seconds. */
export const CHEAP_SHRINK = 150_000;

/** Few bugs need more faults than this. Any others mostly only keep the timing of a run. */
export const FEW_FAULTS = 2;

/** The rest is for the search before the shrink, and for the report. */
const SHARE_OF_TEST = 0.5;
const SHARE_IN_VAIN = 0.1;
/** A test of very few runs still gets a useful report. */
const LEAST_RUNS = 40;
/** A longer search, or one that only the clock ends, counts as this many runs. */
const MOST_RUNS = 2000;

/** The work and the number of some runs. Both may be Infinity. */
interface Amount {
  readonly runs: number;
  readonly work: number;
}

/** `done`: the search up to its failure. `budget`: where it would have ended with a pass. */
export function allowanceOf(done: Amount, budget: Amount, leastWork: number): Allowance {
  const workOfRun = Math.max(1, done.work / Math.max(1, done.runs));
  const workOfPass = Math.min(budget.work, budget.runs * workOfRun, MOST_RUNS * workOfRun);
  const total = Math.max(SHARE_OF_TEST * workOfPass, LEAST_RUNS * workOfRun, leastWork);
  return { total, inVain: SHARE_IN_VAIN * total };
}

/** A try repeats the earlier inputs of a class, which its work does not count. */
const SHARE_FOR_CLASS = 0.5;
/** The work of a program does count them, although most come from a cache. */
const SHARE_FOR_PROGRAMS = 4;

/** The budget of a shrink by events that takes about as long as the allowance. */
export function workByEvents({ total }: Allowance, runsPrograms = false): number {
  return total * (runsPrograms ? SHARE_FOR_PROGRAMS : SHARE_FOR_CLASS);
}
