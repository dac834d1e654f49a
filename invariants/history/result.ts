/** What every history checker answers: valid, invalid with a counterexample, or unknown. */
import type { History, Value } from '../../sim/history/index.ts';

export type Verdict = 'valid' | 'invalid' | 'unknown';

/** The answer of a checker. */
export interface CheckResult {
  readonly verdict: Verdict;
  /** Which algorithm decided, in a word: `zones`, `search`, … */
  readonly algorithm: string;
  /** How many operations the history has. */
  readonly operations: number;
  /** How many configurations the search explored; 0 for algorithms that do not search. */
  readonly configurations: number;
  /** Present exactly when invalid and asked for. */
  readonly counterexample?: Counterexample;
  /** Of transactions: anomalies found that the level forbids, by Adya's and Elle's names. */
  readonly anomalies?: readonly string[];
  /** What was used up before an answer was found; present exactly when unknown. */
  readonly exhausted?: string;
}

/** A part of the history that is already invalid, as it stands there, and the reason. */
export interface Counterexample {
  /** The explanation, a sentence each; all of them are facts of the history that was checked. */
  readonly because: readonly string[];
  /** The operations in conflict, and those whose effects they saw. */
  readonly history: History;
  /** For each operation of `history`, where it stands in the history that was checked. */
  readonly positions: readonly number[];
  /** Those of `positions` that are in conflict. */
  readonly conflict: readonly number[];
  /**
   * What the conflict needs of each operation of `history`: reads that do not matter are left out,
   * and a write that need not have happened is `info`. Invalid too.
   */
  readonly core: History;
  /** Whether `core` would be valid if any one of its operations claimed less. */
  readonly minimal: boolean;
}

/** Limits and wishes common to all checkers. */
export interface CheckOptions {
  /** How many configurations a search may explore before it answers unknown. Default 2,000,000. */
  readonly configurations?: number;
  /** Whether to make a counterexample when invalid. Default true. */
  readonly counterexample?: boolean;
  /** What every key held before the first transaction; models of one object know their own. */
  readonly initial?: Value;
  /**
   * Asked again and again during a search, which ends when it says false: without a verdict, or
   * with a counterexample that could be smaller. Checkers know no clock; the caller may have one.
   */
  readonly mayContinue?: () => boolean;
}

/** How far a search may go. */
export interface Budget {
  readonly configurations: number;
  readonly mayContinue: () => boolean;
}

const defaultConfigurations = 2_000_000;

export function budgetOf({
  configurations = defaultConfigurations,
  mayContinue = () => true,
}: CheckOptions): Budget {
  return { configurations, mayContinue };
}

/** What to say of a search that ended without a verdict after that many configurations. */
export function exhaustedBy(budget: Budget, configurations: number): string {
  const isByCount = configurations >= budget.configurations;
  return isByCount
    ? `the search reached its limit of ${configurations} configurations`
    : `the search ran out of time after ${configurations} configurations`;
}
