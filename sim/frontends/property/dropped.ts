/**
 * Notices a predicate that drops violations, such as `(run) => { run.holds(); }`. fast-check hides
 * what a predicate returns, so this goes by what the predicate has read of each value.
 */
import { reason, type Reason } from '../../reasons/index.ts';

/** What a predicate has done with one value. */
export interface Use {
  /** The invariant for which `holds` was false. */
  refuted?: string | undefined;
  /** The invariant that the value violates, until the predicate looks at its run. */
  unread?: string | undefined;
  /** The predicate has read `violation`, so it judges violations itself. */
  hasReadViolation?: boolean;
}

interface Dropped {
  readonly gaps: readonly Reason[];
  /** `holds` was false for every value, as under `(run) => !run.holds()`. */
  readonly isAlwaysFalse: boolean;
}

/** `passed` is the number of values for which the predicate has passed. */
export function droppedIn(uses: readonly Use[], passed: number): Dropped {
  const ignored = uses.filter((use) => !use.hasReadViolation && (use.refuted ?? use.unread));
  // `fc.pre` or `filter` may have discarded just the values with a violation.
  const values = ignored.length - Math.max(0, uses.length - passed);
  const isAlwaysFalse = values > 0 && ignored.filter(({ refuted }) => refuted).length >= passed;
  if (values <= 0 || isAlwaysFalse) return { gaps: [], isAlwaysFalse };
  const invariants = [...new Set(ignored.flatMap((use) => use.refuted ?? use.unread ?? []))];
  return { gaps: [reason('violation-dropped', { invariants, values, passed })], isAlwaysFalse };
}
