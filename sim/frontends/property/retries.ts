/** Gives the retry of a test the values that have failed. fast-check would draw another seed. */
import type * as fc from 'fast-check';
import { keptInRetries } from '../../support/io/index.ts';

interface FirstAttempt {
  /** The generator of each value, as it was before that value. */
  readonly randoms: fc.Random[];
  /** Set once a property of runs has failed. */
  failedSeed?: number;
}

/** Another property of the same test file may have millions of values. */
const MOST_WITHOUT_RUNS = 10_000;

/** The randomness of one call of `fc.assert`. */
export class Retries {
  private readonly first: FirstAttempt;
  private values = 0;

  /** `made` is an object of the test. */
  constructor(made: unknown) {
    this.first = keptInRetries(made, 'property', () => ({ randoms: [] }));
  }

  /** The generator for the next value. */
  next(given: fc.Random, hasRuns: boolean): fc.Random {
    const { randoms, failedSeed } = this.first;
    const index = this.values++;
    if (failedSeed !== undefined) return randoms[index]?.clone() ?? given;
    if (hasRuns || index < MOST_WITHOUT_RUNS) randoms[index] = given.clone();
    return given;
  }

  /** Makes the details name the seed of their values. A property without runs is left alone. */
  end(details: Pick<fc.RunDetails<unknown>, 'seed' | 'failed'>, hasRuns: boolean): void {
    const { first } = this;
    if (first.failedSeed !== undefined) details.seed = first.failedSeed;
    else if (details.failed && hasRuns) first.failedSeed = details.seed;
    else first.randoms.length = 0;
  }
}
