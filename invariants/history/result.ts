/** The result of a history checker: valid, invalid with a counterexample, or unknown. */
import { alwaysContinue, type History, type Value } from '../../sim/history/index.ts';

/** Whether a history meets the level. It is `unknown` if the checker cannot decide. */
export type Verdict = 'valid' | 'invalid' | 'unknown';

/** The result of a checker. */
export interface CheckResult {
  readonly verdict: Verdict;
  /** Which algorithm decided, in a word: `zones`, `search`, … */
  readonly algorithm: string;
  /** How many operations the history has. */
  readonly operations: number;
  /** How many configurations the search explored; 0 for algorithms that do not search. */
  readonly configurations: number;
  /** Present if the history is invalid, unless `counterexample: false` was passed. */
  readonly counterexample?: Counterexample;
  /** For transactions: the forbidden anomalies that were found, by Adya's and Elle's names. */
  readonly anomalies?: readonly string[];
  /** Why there is no verdict. Present exactly when it is unknown. */
  readonly exhausted?: string;
}

/** A part of the history that is invalid on its own, and the reason. */
export interface Counterexample {
  /** The name of the anomaly, such as `lost write`, if it has been determined. */
  readonly name?: string;
  /** The explanation, as sentences that are true of the checked history. */
  readonly because: readonly string[];
  /** The operations in conflict, and those whose effects they saw. */
  readonly history: History;
  /** The index of each operation of `history` in the checked history. */
  readonly positions: readonly number[];
  /** Those of `positions` that are in conflict. */
  readonly conflict: readonly number[];
  /**
   * `history` reduced to what the conflict needs, and still invalid: irrelevant reads are removed,
   * and a write that need not have happened is `info`.
   */
  readonly core: History;
  /**
   * Whether weakening any one operation of `core` would make it valid, and `history` would be valid
   * if any one operation in conflict had no reply.
   */
  readonly minimal: boolean;
}

/** The options of all checkers. */
export interface CheckOptions {
  /** How many configurations a search may explore before it answers unknown. Default 2,000,000. */
  readonly configurations?: number;
  /** Whether to make a counterexample when invalid. Default true. */
  readonly counterexample?: boolean;
  /**
   * Whether the counterexample of a queue, set, counter or bank is the first wrong answer too. A
   * run does not ask for that, because it can change the name, which is a key of `known`.
   */
  readonly earliest?: boolean;
  /** The value of every key before the first transaction. Other models have their own. */
  readonly initial?: Value;
  /**
   * Polled during a search. If it returns false, the search ends without a verdict, or with a
   * counterexample that may not be minimal. Use it for a time limit: checkers read no clock.
   * Without it, little work is spent on minimizing a counterexample.
   */
  readonly mayContinue?: () => boolean;
}

/** Making a counterexample takes far longer than the verdict. */
export const ONLY_VERDICT = { counterexample: false } as const;

/** How far a search may go. */
export interface Budget {
  readonly configurations: number;
  readonly mayContinue: () => boolean;
  /** No time limit ends the work on a counterexample, so it gets few configurations. */
  readonly isUntimed?: boolean;
}

const defaultConfigurations = 2_000_000;

export function budgetOf({
  configurations = defaultConfigurations,
  mayContinue,
}: CheckOptions): Budget {
  return { configurations, mayContinue: mayContinue ?? alwaysContinue, isUntimed: !mayContinue };
}

/** Says why a search ended without a verdict. */
export function exhaustedBy(budget: Budget, configurations: number): string {
  const isByCount = configurations >= budget.configurations;
  return isByCount
    ? `the search reached its limit of ${configurations} configurations`
    : `the search ran out of time after ${configurations} configurations`;
}
