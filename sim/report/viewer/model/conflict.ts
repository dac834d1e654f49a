/** The two values of a violation. One of them may have left every log by the time it is found. */
import type { Conflict } from './scene.ts';
import { nodesAt, type Run } from './sentences.ts';

type Fact = NonNullable<Run['store']['violation']>['facts'][number];

/** The invariants that compare two entries at one position. */
const COMPARING =
  /(?:agreement|integrity|prepared-unique|log-matching|leader-completeness|state-machine-safety)$/;

export function conflictOf(run: Run): Conflict | null {
  const { violation } = run.store;
  if (violation === null || !COMPARING.test(violation.invariant)) return null;
  const [first = [], second = []] = violation.facts.slice(0, 2).map((fact) => entriesOf(run, fact));
  const pairs = first.flatMap((a) =>
    second
      .filter(({ cell }) => cell.at === a.cell.at && cell.content !== a.cell.content)
      .map((b) => ({ at: Number(a.cell.at), sides: [a, b], changes: a.changes + b.changes })),
  );
  // The logs may differ in several places. The facts are about the one that their events changed.
  return pairs.toSorted((a, b) => b.changes - a.changes || a.at - b.at)[0] ?? null;
}

/** The log of a fact's node at its event, with the entries that this event discarded. */
function entriesOf(run: Run, { node = '', event = run.store.count - 1 }: Fact) {
  if (event < run.store.first || event >= run.store.count) return [];
  const [old, now] = [event - 1, event].map((step) =>
    nodesAt(run, step).find(({ name }) => name === node),
  );
  if (old === undefined || now === undefined) return [];
  return [...new Map([...old.cells, ...now.cells]).values()].map((cell) => {
    const [was, at] = [old.cells.get(cell.at), Number(cell.at)];
    const isApplied = at > (old.applied?.upTo ?? 0) && at <= (now.applied?.upTo ?? 0);
    const isSame =
      was?.stage === cell.stage && was.epoch === cell.epoch && was.content === cell.content;
    return { node, cell, changes: Number(isApplied || !isSame) };
  });
}
