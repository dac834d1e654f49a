/**
 * The test that first found a failure. A shrunk run may have fewer nodes and invariants, so its
 * trace records that test, and a recheck repeats it.
 */
import { subjectOf, tryChanged, type Subject } from '../../load/run/index.ts';
import { migratedChanges, removing } from '../../scenario/index.ts';
import { withSearch, type Trace } from '../../trace/index.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import type { Recording } from '../../play/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { asEdits, changesBetween, isChangeable, OF_RUN, valueAt, withNodes } from './changes.ts';
import type { Changes } from './changes.ts';

/** The `runs` of a test that only plays its scenario. A search may exceed what that allows. */
export const SINGLE_RUN = 0;

export interface PastSearch {
  /** The number of runs up to and including the failing one, or `SINGLE_RUN`. */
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
/** A run skips the invariants that it has gone past, and one in any order skips none. */
const SKIP = 'skip';

export function originOf({ origin, found, testRuns }: TracedFailure, test: Subject): Origin | null {
  if (origin !== undefined) return origin && { ...origin, testRuns: testRuns ?? origin.testRuns };
  if (!found) return null;
  // The search for a further failure skips to the next batch, so its run's number is no count.
  return {
    test,
    runs: found.runsMade ?? found.run + 1,
    strategy: found.strategy,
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
  const skip = uncheckedIn(test);
  const changes = {
    ...changesBetween(written, test),
    [MODEL]: valueAt(test, MODEL) ?? null,
    ...(skip.join() !== (written.scenario.skip ?? []).join() && {
      [SKIP]: skip.length === 0 ? null : skip,
    }),
  };
  const search = {
    runs,
    ...(strategy !== undefined && { strategy }),
    ...(testRuns !== undefined && { testRuns }),
    changes,
  };
  const trace = { ...kept.trace, footer: { ...kept.trace.footer, search } };
  return { ...kept, trace, bytes: withSearch(kept.bytes, () => search) };
}

/** A recheck drops `expect`, so it must skip the early warnings that this key has turned off. */
function uncheckedIn(test: Subject): string[] {
  const { skip = [], expect } = test.scenario;
  const plain = typeof expect === 'object' ? tryChanged(test, removing('expect')) : null;
  if (plain === null) return [...skip];
  const idsIn = (one: Subject): string[] => one.prepare('1').world.invariants.map(({ id }) => id);
  const checked = idsIn(test);
  return [...skip, ...idsIn(plain).filter((id) => !checked.includes(id))];
}

/** The origin for another run with a trace's failure. `written` is the scenario of its test. */
export async function originOfTrace(trace: Trace, written: Subject): Promise<Origin | null> {
  const search = searchIn(trace, written);
  return search === undefined ? { test: written, runs: SINGLE_RUN } : openOrigin(search, written);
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
  const { runs, strategy, testRuns } = search;
  const changes = migratedChanges(search.changes);
  const entries = Object.entries(changes);
  const isAllowed = ([key, value]: [string, unknown]): boolean =>
    key === MODEL || key === SKIP || isChangeable(key, value);
  if (!entries.every(isAllowed)) return null;
  const edited = tryChanged(withoutDrawnFaults(written), asEdits(changes));
  const test = edited && (await withNodes(edited, written));
  return test && { test, runs, strategy, testRuns };
}
