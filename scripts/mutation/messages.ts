/** What the script and a worker of vitest send each other, as one line of JSON each. */
import type { Suite } from './scope.ts';

/** Runs tests of a suite until one fails. Tests are numbered from 0 within their suite. */
export interface Trial extends Suite {
  readonly first: number;
  /** Default: the suite's last test. */
  readonly last?: number;
  readonly active: readonly string[];
  /** The processor time after which a test counts as endless. */
  readonly limitMs: number;
}

export interface TestPlace {
  readonly index: number;
  /** Null while the file is being loaded. */
  readonly name: string | null;
}

export interface Failure extends TestPlace {
  readonly kind: 'failed' | 'timeout' | 'crashed';
  readonly message: string;
}

export interface TrialResult {
  readonly failure: Failure | null;
  /** The sampled mutants whose code ran, active or not. */
  readonly reached: readonly string[];
  /** The processor time of the last test. */
  readonly ms: number;
}

export type Request = Trial | { readonly load: readonly string[] };
export type Reply = { readonly started: TestPlace } | TrialResult;
