/** Reads the one tally of what became of each check in each run. */
import { countsOf, handlersDoNotThrow, recordsIn } from '../engine/index.ts';
import type { CheckOutcome, FormerCheckKind, Tally } from '../engine/index.ts';

type Outcome = CheckOutcome['outcome'];
type Counted<Of> = Of & { readonly count: number };
type WithoutInvariant<Of> = Of extends unknown ? Omit<Of, 'invariant'> : never;

/** By check, a number of runs. The most frequent check comes first. */
export type RunsByCheck = Record<string, number>;

/** What the facts in journals up to 0.13.0 stand for. Those do not say that a check has held. */
const FORMER: Readonly<Record<FormerCheckKind, WithoutInvariant<CheckOutcome>>> = {
  open: { outcome: 'nothing-to-check', isUnjudged: true },
  vacuous: { outcome: 'nothing-to-check', cause: 'vacuous' },
  'could-fail': { outcome: 'decided' },
  'left-open': { outcome: 'open' },
  stalled: { outcome: 'stalled', cause: 'unasked' },
  'not-exercised': { outcome: 'lacks', cause: 'subject' },
  'nothing-to-check': { outcome: 'lacks', cause: 'decision' },
  'no-quiet-phase': { outcome: 'lacks', cause: 'quiet-phase' },
  'end-unreached': { outcome: 'lacks', cause: 'end' },
  'quorum-down': { outcome: 'lacks', cause: 'quorum' },
  'beyond-bounds': { outcome: 'dropped', cause: 'beyond-bounds' },
  'violated-while-down': { outcome: 'dropped', cause: 'node-down' },
  'ended-early': { outcome: 'dropped', cause: 'added-time' },
};

/** The same for the facts that name no check. */
const FORMER_PLAIN = [
  ['after-malformed-lie', handlersDoNotThrow.id, 'malformed-lie'],
  ['voting-excused', 'consensus/voting', 'excused'],
  ['voting-rule-broken', 'consensus/voting', 'unasked'],
] as const;

/** The entries of all runs with one of these outcomes, the most frequent first. */
export function outcomesOfRuns<Wanted extends Outcome>(
  tally: Readonly<Tally>,
  ...wanted: readonly Wanted[]
): Counted<CheckOutcome & { readonly outcome: Wanted }>[] {
  const isWanted = ({ outcome }: { readonly outcome: Outcome }): boolean =>
    wanted.includes(outcome as Wanted);
  const former = Object.entries(FORMER)
    .filter(([, rest]) => isWanted(rest))
    .flatMap(([kind, rest]) =>
      Object.entries(countsOf(tally, kind as FormerCheckKind)).map(([invariant, count]) => ({
        invariant,
        count,
        ...rest,
      })),
    );
  const plain = FORMER_PLAIN.flatMap(([kind, invariant, cause]) => {
    const count = tally[kind];
    return count === undefined ? [] : [{ invariant, outcome: 'dropped' as const, cause, count }];
  });
  const all = [...recordsIn(tally, 'check-outcome'), ...former, ...plain];
  return all.filter(isWanted) as Counted<CheckOutcome & { readonly outcome: Wanted }>[];
}

function summed(entries: readonly Counted<{ readonly invariant: string }>[]): RunsByCheck {
  const runs = new Map<string, number>();
  for (const { invariant, count } of entries) {
    runs.set(invariant, (runs.get(invariant) ?? 0) + count);
  }
  return Object.fromEntries([...runs].toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1)));
}

/** The runs in which a check had this outcome, for any cause or for one. */
export function runsByCheck<Wanted extends Outcome>(
  tally: Readonly<Tally>,
  wanted: Wanted,
  wantedCause?: (CheckOutcome & { readonly outcome: Wanted })['cause'],
): RunsByCheck {
  const entries = outcomesOfRuns(tally, wanted);
  return summed(entries.filter(({ cause }) => wantedCause === undefined || cause === wantedCause));
}

/** The checks that had it in every run. */
export function inEveryRun(tally: Readonly<Tally>, runs: RunsByCheck): string[] {
  return Object.keys(runs).filter((id) => runs[id] === tally.runs);
}

/** The runs that a check's monitor has not judged. */
export function unjudgedRuns(tally: Readonly<Tally>): RunsByCheck {
  const endings = outcomesOfRuns(tally, 'nothing-to-check', 'undecided', 'violated');
  return summed(endings.filter(({ isUnjudged }) => isUnjudged));
}

/** The ids of the invariants that every run left untested. */
export function untestedIn(tally: Readonly<Tally>): string[] {
  return inEveryRun(tally, unjudgedRuns(tally));
}

/** The ids of the invariants that some run has judged. */
export function judgedIn(tally: Readonly<Tally>): string[] {
  const endings = outcomesOfRuns(tally, 'held', 'nothing-to-check', 'undecided', 'violated');
  const judged = endings.filter(({ isUnjudged, cause }) => !isUnjudged && cause !== 'on-demand');
  return Object.keys(summed(judged));
}

/** The runs in which a named check passed only because the class may decide only once. */
export function singleDecisionRuns(tally: Readonly<Tally>): number {
  const ofSearch = Object.values(runsByCheck(tally, 'decided', 'single-decision'));
  return (tally['single-decision'] ?? 0) + Math.max(0, ...ofSearch);
}

/** In how many runs a check had each ending. A count of 0 is absent. */
export interface CheckCounts {
  readonly held?: number;
  readonly violated?: number;
  readonly nothingToCheck?: number;
  /** By cause, such as `checker-gave-up`, `event-limit` or `no-quiet-phase`. */
  readonly undecided?: Readonly<Record<string, number>>;
  /** The scenario skips it. */
  readonly off?: number;
}

/** By the ids of the checks, in their alphabetical order. */
export function checksIn(tally: Readonly<Tally>): Record<string, CheckCounts> {
  const endings = outcomesOfRuns(tally, 'held', 'violated', 'nothing-to-check', 'undecided', 'off');
  const checks = new Map<string, CheckCounts>();
  for (const { invariant, outcome, cause, count } of endings) {
    const counts = checks.get(invariant) ?? {};
    if (outcome === 'undecided') {
      const undecided = { ...counts.undecided, [cause]: (counts.undecided?.[cause] ?? 0) + count };
      checks.set(invariant, { ...counts, undecided });
    } else {
      const field = outcome === 'nothing-to-check' ? 'nothingToCheck' : outcome;
      checks.set(invariant, { ...counts, [field]: (counts[field] ?? 0) + count });
    }
  }
  return Object.fromEntries([...checks].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
