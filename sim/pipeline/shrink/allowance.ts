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

/** The rest is for the search before the shrink, and for the report. */
const SHARE_OF_TEST = 0.5;
const SHARE_IN_VAIN = 0.1;
/** A test of very few runs still gets a useful report. */
const LEAST_WORK = 400_000;
const LEAST_RUNS = 40;

/** The work and the number of some runs. Both may be Infinity. */
interface Amount {
  readonly runs: number;
  readonly work: number;
}

/** `done`: the search up to its failure. `budget`: where it would have ended with a pass. */
export function allowanceOf(done: Amount, budget: Amount): Allowance {
  const workOfRun = Math.max(1, done.work / Math.max(1, done.runs));
  const workOfPass = Math.min(budget.work, budget.runs * workOfRun);
  const total = Math.max(SHARE_OF_TEST * workOfPass, LEAST_RUNS * workOfRun, LEAST_WORK);
  return { total, inVain: SHARE_IN_VAIN * total };
}
