/** The table of a study: a row for each point, and a column for each figure that a run has. */
import { printable } from '../../../support/values/index.ts';
import { estimateText, inPercent, type Estimate } from '../../../trace/metrics/index.ts';
import { number } from '../../terminal/index.ts';
import { FIGURES, type Figure } from './figures.ts';
import { labelOf } from './points.ts';
import type { Counted, StudyResult } from './result.ts';

const GAP = '  ';

export function knownFigures({ points }: StudyResult): Figure[] {
  return FIGURES.filter(({ name, isDetail }) =>
    points.some(({ summary: { estimates } }) =>
      isDetail ? estimates[name]?.value : estimates[name],
    ),
  );
}

/** The estimate in the unit of its heading. */
export function shownEstimate({ summary }: Counted, { name, isShare }: Figure): Estimate | null {
  const estimate = summary.estimates[name] ?? null;
  return estimate !== null && isShare ? inPercent(estimate) : estimate;
}

export function cellOf(point: Counted, figure: Figure): string {
  const estimate = shownEstimate(point, figure);
  if (estimate === null) return '-';
  const lacking = point.done - estimate.runs;
  return estimateText(estimate) + (lacking === 0 ? '' : ` [${number(lacking)}]`);
}

/** Each key from its last name or its first list on, or the whole key if two end alike. */
export function shortKeys(keys: readonly string[]): string[] {
  const endings = keys.map((key) => /[^.]+(?:\.\d+(?:\..+)?)?$/.exec(key)?.[0] ?? key);
  return endings.map((ending, i) =>
    endings.indexOf(ending) === endings.lastIndexOf(ending) ? ending : (keys[i] as string),
  );
}

/** The first row has the headings. */
export function tableOf(result: StudyResult): string[][] {
  const { keys, points, runs } = result;
  const columns: [heading: string, cell: (point: Counted) => string][] = [];
  if (points.length > 1 && points.some(({ done }) => done < runs))
    columns.push(['runs', ({ done }) => number(done)]);
  if (points.length > 1 && points.some((point) => violatedRuns(point) > 0))
    columns.push(['violated runs', (point) => number(violatedRuns(point))]);
  for (const figure of knownFigures(result))
    columns.push([figure.heading, (point) => cellOf(point, figure)]);
  if (points.some(({ summary }) => summary.unfinishedFailovers > 0))
    columns.push(['unfinished failovers', ({ summary }) => number(summary.unfinishedFailovers)]);
  return [
    [...shortKeys(keys), ...columns.map(([heading]) => heading)],
    ...points.map((counted) => [
      ...counted.point.map((setting) => printable(String(labelOf(setting)))),
      ...columns.map(([, cell]) => cell(counted)),
    ]),
  ];
}

function violatedRuns({ violations }: Counted): number {
  return violations.reduce((sum, { runs }) => sum + runs, 0);
}

/** Columns beyond `width` continue in a further block, which repeats the keys that vary. */
export function tableText(result: StudyResult, width: number): string {
  const rows = tableOf(result);
  const columns = (rows[0] ?? []).map((_, i) => {
    const cells = rows.map((row) => row[i] ?? '');
    const widest = Math.max(...cells.map(({ length }) => length));
    return cells.map((cell) => GAP + cell.padStart(widest));
  });
  const linesOf = (block: readonly string[][]): string[] =>
    rows.map((_, i) => block.map((column) => column[i]).join(''));
  const keys = columns.slice(0, result.keys.length);
  const varied = keys.filter((column) => new Set(column.slice(1)).size > 1);
  const blocks: string[][][] = [];
  for (const column of columns.slice(keys.length)) {
    const last = blocks.at(-1);
    if (last && linesOf([...last, column]).every(({ length }) => length <= width))
      last.push(column);
    else blocks.push([...(last ? varied : keys), column]);
  }
  return blocks.map((block) => `${linesOf(block).join('\n')}\n\n`).join('');
}
