/** The search that first found a failure. A trace records it, so that a recheck can repeat it. */
import { subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { withSearch, type Trace } from '../../trace/index.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import type { Recording } from '../save/as-scenario.ts';
import type { ShrunkFailure } from '../shrink/minimize.ts';
import { asEdits, changesBetween, isChangeable, OF_RUN, valueAt, withNodes } from './changes.ts';
import type { Changes } from './changes.ts';

export interface PastSearch {
  /** The number of runs up to and including the failing one. */
  readonly runs: number;
  /** The strategy of the failing run. Without one, no search has found this very failure. */
  readonly strategy?: string | undefined;
  /** The runs that the test makes if it passes, unless only its time limits them. */
  readonly testRuns?: number | undefined;
  /** These turn the scenario of the failure back into the one that was searched. */
  readonly changes?: Changes | undefined;
}

export interface Origin extends Omit<PastSearch, 'changes'> {
  readonly test: Subject;
}

export interface TracedFailure extends ShrunkFailure, Pick<PastSearch, 'testRuns'> {
  /** It takes the place of `found` if an earlier search found the failure. Null: none did. */
  readonly origin?: Origin | null;
  /** The regression file that has led to it. */
  readonly regressionFile?: string | undefined;
}

/** A run in any order has no fault model, so the changes must bring that back too. */
const MODEL = 'allowed_faults';

export function originOf({ origin, found, testRuns }: TracedFailure, test: Subject): Origin | null {
  if (origin !== undefined) return origin && { ...origin, testRuns: testRuns ?? origin.testRuns };
  if (!found) return null;
  // The search for a further failure skips to the next block, so its run's number is no count.
  return {
    test,
    runs: found.runsMade ?? found.run + 1,
    strategy: found.arm,
    testRuns,
  };
}

/** Adds the search to the trace. `of` has the catalogue that the trace's scenario needs. */
export function withOrigin(
  kept: Recording | null,
  origin: Origin | null,
  of: Subject,
): Recording | null {
  if (origin === null || !kept?.trace.footer) return kept;
  const { runs, strategy, testRuns } = origin;
  const test = withoutDrawnFaults(origin.test);
  const written = subjectOf(kept.text, of.file, of.catalogue);
  const changes = { ...changesBetween(written, test), [MODEL]: valueAt(test, MODEL) ?? null };
  const search = {
    runs,
    ...(strategy !== undefined && { strategy }),
    ...(testRuns !== undefined && { testRuns }),
    changes,
  };
  const trace = { ...kept.trace, footer: { ...kept.trace.footer, search } };
  return { ...kept, trace, bytes: withSearch(kept.bytes, () => search) };
}

/** Without a recorded search, only a fault model says which other runs the code must survive. */
export function searchIn({ footer }: Trace, written: Subject): PastSearch | undefined {
  if (footer?.search !== undefined) return footer.search;
  if (written.scenario.allowed_faults === undefined) return undefined;
  const keys = OF_RUN.filter((key) => key !== 'duration');
  return { runs: 1, changes: Object.fromEntries(keys.map((key) => [key, null])) };
}

/** Null if no search is known, or if its scenario is no longer valid. */
export async function openOrigin(
  search: PastSearch | undefined,
  written: Subject,
): Promise<Origin | null> {
  if (search?.changes === undefined) return null;
  const { runs, strategy, testRuns, changes } = search;
  const entries = Object.entries(changes);
  if (!entries.every(([key, value]) => key === MODEL || isChangeable(key, value))) return null;
  const edited = tryChanged(withoutDrawnFaults(written), asEdits(changes));
  const test = edited && (await withNodes(edited, written));
  return test && { test, runs, strategy, testRuns };
}
