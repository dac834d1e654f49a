/** How much a shrink may spend on a shorter story, in proportion to its test; see `workOf`. */
import { classWorkOf, shrinkWorkOf, workOf, type World } from '../engine/index.ts';
import type { Subject } from '../load/run/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import { BUDGET_BY_EVENTS } from './steps/index.ts';
import type { Failure } from '../play/index.ts';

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
  return allowing(Math.max(SHARE_OF_TEST * workOfPass, LEAST_RUNS * workOfRun, leastWork));
}

function allowing(total: number): Allowance {
  return { total, inVain: SHARE_IN_VAIN * total };
}

/** The allowance of a shrink that no test has given one. */
export function usualAllowance(subject: Subject): Allowance {
  const { allowance } = nodeKindOf(subject).budgets;
  return allowance === undefined ? UNLIMITED : allowing(allowance);
}

/** The allowance of a test's shrink. The amounts are those of `allowanceOf`. */
export function allowanceAfter(subject: Subject, done: Amount, budget: Amount): Allowance {
  const { leastAllowance } = nodeKindOf(subject).budgets;
  if (leastAllowance === undefined) return usualAllowance(subject);
  return allowanceOf(done, budget, leastAllowance);
}

/** Most of the steps that a program repeats come from a cache. */
const SHARE_FOR_PROGRAMS = 4;

/** The budget of a shrink by events that takes about as long as the allowance. */
export function budgetByEvents(subject: Subject, { total }: Allowance, most?: number): number {
  const { budgets, runsPrograms = false } = nodeKindOf(subject);
  const allowed = runsPrograms ? SHARE_FOR_PROGRAMS * total : total;
  return Math.min(most ?? budgets.byEvents ?? BUDGET_BY_EVENTS, allowed);
}

/** The same for the candidates that fast-check tries, in the units of a search. */
export function budgetOfCandidates(subject: Subject, allowance: Allowance, like: World): number {
  const units = Math.max(1, shrinkWorkOf(like)) / Math.max(1, workOf(like));
  return budgetByEvents(subject, allowance) / units;
}

/**
 * What a shrink counts for one unit of a search, in runs like this. It is 1 without a class. Other
 * folders state budgets, and read costs, only in the units of a search.
 */
export function shrinkUnitsPerUnit({ subject, seed, steps }: Failure): number {
  const { protocol, nodes } = subject.prepare(seed).world;
  const events = Math.max(1, steps.length);
  return 1 + classWorkOf(protocol, events, nodes) / events;
}
