/** A protocol with golden conversations: where they are, and how they are written. */
import type { Invariant } from '../../../sim/engine/index.ts';
import type { Dialect } from '../dialect.ts';

export interface Suite {
  /** As a heading of the tests. */
  readonly name: string;
  /** Below test/golden. */
  readonly folder: string;
  readonly dialect: Dialect;
  readonly invariants: readonly Invariant[];
}
