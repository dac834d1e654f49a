/**
 * Finds a violation that the predicate has not judged, as in `(run) => { run.holds(); }`.
 * fast-check hides what a predicate returns, so this goes by what it has read of each value.
 */
import type * as fc from 'fast-check';
import { handlersDoNotThrow } from '../../engine/index.ts';
import { mayViolate } from '../../evidence/index.ts';
import { expectationOf } from '../../scenario/index.ts';
import { droppedBy, type Evidence, type Run, type Use } from './evidence.ts';
import { failingRun, runContextOf } from './holds.ts';

/** A run that fails a property, although fast-check has no counterexample. */
export interface Unjudged {
  readonly value: Run;
  /** The value's `path`. Null for a run that is no value. */
  readonly path: string | null;
  /** The first line of the report. */
  readonly why: string;
}

/** The evidence of one call of `fc.assert`. */
export interface Collected {
  /** Each is judged by itself. */
  readonly groups: readonly (readonly Evidence[])[];
  /** The `Use.number` of its first generated value. */
  readonly firstValue: number;
}

export function unjudgedIn<T>(
  { groups, firstValue }: Collected,
  details: fc.RunDetails<T>,
): Unjudged | null {
  const { numRuns, numSkips, interrupted, runConfiguration } = details;
  const firstPath = Number(runConfiguration.path?.split(':')[0] ?? 0);
  const examples = Math.max(0, (runConfiguration.examples?.length ?? 0) - firstPath);
  const pathOf = (number: number): number => firstPath + examples + number - firstValue;
  const isCutOff = ({ number }: Use): boolean =>
    interrupted && pathOf(number) >= firstPath + numRuns + numSkips;
  for (const group of groups) {
    const uses = group.flatMap((evidence) => evidence.uses);
    const found =
      droppedIn(
        group,
        uses.filter((use) => !isCutOff(use)),
        details,
      ) ?? cutOffIn(group, uses.filter(isCutOff));
    if (found === null) continue;
    const { value, number, why } = found;
    return { value, why, path: String(pathOf(number)) };
  }
  return null;
}

type Finding = Omit<Unjudged, 'path'> & Pick<Use, 'number'>;

function droppedIn<T>(
  group: readonly Evidence[],
  uses: readonly Use[],
  { numRuns, numSkips, runConfiguration: { examples = [] } }: fc.RunDetails<T>,
): Finding | null {
  const dropped = uses.filter((use) => {
    const invariant = droppedBy(use);
    return invariant !== undefined && !isExpected(group, invariant);
  });
  const passed = Math.max(0, numRuns - examples.length);
  // `fc.pre` or `filter` may have discarded just the values with a violation.
  const count = dropped.length - Math.max(numSkips, uses.length - passed);
  const first = dropped.find(({ value }) => value !== undefined);
  if (count <= 0 || first?.value === undefined) return null;
  const violated = `${count} of ${passed} values violated an invariant`;
  const why =
    (first.refuted ?? first.unread) === undefined
      ? `${violated}, which ended their runs, so the predicate saw only the start of their ` +
        'histories; also ask for run.holds(), or add that invariant to `skip`'
      : `${violated}, but the predicate let them pass; ` +
        'return the result, as in (run) => run.holds(), or read run.violation if you expect one';
  return { value: first.value, number: first.number, why };
}

/** A run is made while its value is generated, so a time limit nearly always passes there. */
function cutOffIn(group: readonly Evidence[], uses: readonly Use[]): Finding | null {
  const why = 'The time limit came before the predicate had judged this value';
  for (const { value, number, violated } of uses) {
    if (value === undefined || violated === undefined) continue;
    if (wouldFail(group, violated, uses)) return { value, number, why };
    for (const invariant of askedIn(group)) {
      const failing = invariant === violated ? null : failingRun(value, invariant);
      if (failing === null || !wouldFail(group, invariant, uses)) continue;
      runContextOf(value).blamed = failing;
      return { value, number, why };
    }
  }
  return null;
}

/** Whether a violation fails the property, by what its predicate has done with the other values. */
export function wouldFail(
  group: readonly Evidence[],
  invariant: string,
  unseen: readonly Use[] = [],
): boolean {
  const wasAccepted = group.some(({ uses }) =>
    uses.some((use) => use.violated === invariant && !unseen.includes(use)),
  );
  if (wasAccepted || isExpected(group, invariant)) return false;
  const asked = askedIn(group);
  const asksForAll = asked.length === 0 || group.some((evidence) => evidence.asksForAll);
  return asksForAll || [...asked, handlersDoNotThrow.id].includes(invariant);
}

/** The ids that the predicate has passed to `holds`. */
export function askedIn(group: readonly Evidence[]): string[] {
  return [...new Set(group.flatMap(({ asked }) => [...asked]))];
}

function isExpected(group: readonly Evidence[], invariant: string): boolean {
  return group.some(({ source }) => mayViolate(expectationOf(source.subject.scenario), invariant));
}
