/** What a trial is given, and what it returns. */
import type { SubjectInput } from 'schism/property';

/** A trial tries one seed after another, and ends at the first of these limits. */
export interface Budget {
  readonly seeds?: number;
  readonly finds?: number;
  readonly work?: number;
  /** Processor seconds. */
  readonly seconds?: number;
}

export interface Job {
  readonly searcher: 'schism' | 'plain';
  readonly subjects: readonly SubjectInput[];
  readonly firstSeed: number;
  /** The `numRuns` of each property. */
  readonly values: number;
  readonly budget: Budget;
}

/** The sums over all seeds. A seed ends at its first find. */
export interface Tally {
  seeds: number;
  finds: number;
  runs: number;
  /** Events, including those of further runs such as attacks. */
  work: number;
  seconds: number;
  /** What the first find has violated. */
  violated?: string;
  /** Why a test was inconclusive. */
  inconclusive?: string;
  /** Why the trial has no result. */
  error?: string;
}

/**
 * The runs of one subject and seed. Each yields what it has violated, or null. They add their work
 * to the tally.
 */
export type Runs = AsyncGenerator<string | null, void>;
