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
  /** The invariant whose violation has ended the run, if the predicate has read its history. */
  cutBy?: string | undefined;
  /** The predicate has read `violation`, so it judges violations itself. */
  hasReadViolation?: boolean;
}

interface Dropped {
  readonly gaps: readonly Reason[];
  /** `holds` was false for every value, as under `(run) => !run.holds()`. */
  readonly isAlwaysFalse: boolean;
}

/** `passed` is the number of values for which the predicate has passed. */
export function droppedIn(uses: readonly Use[], passed: number, strict: boolean): Dropped {
  const unjudged = uses.filter((use) => !use.hasReadViolation);
  // `fc.pre` or `filter` may have discarded just the values with a violation.
  const discarded = Math.max(0, uses.length - passed);
  const gapOf = (code: 'violation-dropped' | 'history-cut-short', ids: string[]): Reason[] => {
    const data = { invariants: [...new Set(ids)], values: ids.length - discarded, passed };
    return data.values > 0 ? [reason(code, data)] : [];
  };
  const ignored = unjudged.flatMap((use) => use.refuted ?? use.unread ?? []);
  const refuted = unjudged.flatMap((use) => use.refuted ?? []);
  if (ignored.length > discarded && refuted.length >= passed) {
    const gap = reason('holds-always-false', { invariants: [...new Set(refuted)] });
    // Otherwise the line of the pass says so.
    return { gaps: strict ? [gap] : [], isAlwaysFalse: true };
  }
  const cut = unjudged.flatMap((use) => (use.refuted ? [] : (use.cutBy ?? [])));
  const gaps = [...gapOf('violation-dropped', ignored), ...gapOf('history-cut-short', cut)];
  return { gaps, isAlwaysFalse: false };
}
