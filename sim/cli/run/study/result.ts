/** The result of a study, and the verdict of all its points together. */
import { addTally, coveredBy, type Covered, type Tally } from '../../../evidence/index.ts';
import { joinedVerdict, type Verdict } from '../../../pipeline/index.ts';
import type { Summary } from './figures.ts';
import type { OpenPoint } from './open.ts';
import { flagsOf, type Point } from './points.ts';

export interface Counts {
  readonly invariant: string;
  readonly expected: boolean;
  runs: number;
  /** The first few failing seeds. */
  readonly seeds: string[];
}

/** The result of one point. */
export interface Counted {
  readonly point: Point;
  readonly summary: Summary;
  readonly tally: Tally;
  readonly done: number;
  readonly violations: readonly Counts[];
  readonly verdict: Verdict;
  /** The seeds of the inconclusive runs. */
  readonly cutShort: readonly string[];
  /** The seeds of runs that were interrupted. They are not among `done`. */
  readonly unfinished: readonly string[];
  readonly covered: Covered;
  /** Those that still lead to a failure. */
  readonly regressionFiles: readonly string[];
}

interface Finished {
  readonly file: string;
  readonly keys: readonly string[];
  /** The first and the last seed. */
  readonly first: string;
  readonly last: string;
  /** The runs that were asked of each point. */
  readonly runs: number;
  readonly opened: readonly OpenPoint[];
  readonly points: readonly Counted[];
}

export interface StudyResult extends Finished {
  /** The finished runs of all points. */
  readonly done: number;
  readonly verdict: Verdict;
  readonly covered: Covered;
}

export function resultOf(finished: Finished): StudyResult {
  const { points } = finished;
  const tally: Tally = {};
  for (const point of points) addTally(tally, point.tally);
  return {
    ...finished,
    done: points.reduce((sum, { done }) => sum + done, 0),
    verdict: points.length === 1 ? (points[0] as Counted).verdict : combined(points),
    covered: coveredBy(tally),
  };
}

/** Each message begins with its point. */
function combined(points: readonly Counted[]): Verdict {
  const parts = points.map(({ point, verdict: { failures, reasons, warnings = [] } }) => {
    const placed = <Item extends { readonly message: string }>(item: Item): Item => ({
      ...item,
      message: `${flagsOf(point).join(', ')}: ${item.message}`,
    });
    return {
      failures: failures.map(placed),
      reasons: reasons.map(placed),
      warnings: warnings.map(placed),
    };
  });
  const isInterrupted = points.some(({ verdict }) => verdict.outcome === 'interrupted');
  return joinedVerdict(parts, isInterrupted);
}
