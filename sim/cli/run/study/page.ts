/** The data of `run --report`. */
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { count } from '../../../report/story/index.ts';
import type { Quantile, StudyPage } from '../../../report/viewer/index.ts';
import { packageVersion } from '../../../support/package/index.ts';
import { parseDuration } from '../../../support/values/index.ts';
import { shownInterval, type Distribution } from '../../../trace/metrics/index.ts';
import { quoted, type Session } from '../../terminal/index.ts';
import type { RunFlags } from '../flags.ts';
import { verdictsText } from '../many-seeds-text.ts';
import { scenarioFlags } from '../../../pipeline/index.ts';
import { notesOf } from './notes.ts';
import { labelOf } from './points.ts';
import type { StudyResult } from './result.ts';
import { cellOf, knownFigures, shortKeys, shownEstimate, tableOf } from './table.ts';

/** A curve has at most this many steps, which is more than its plot is high in pixels. */
const STEPS = 250;

export function pageDataOf(result: StudyResult, flags: RunFlags, session: Session): StudyPage {
  const { file, first, runs } = result;
  const figures = knownFigures(result);
  const seeds = `--runs ${runs} --seed ${quoted(first)}`;
  return {
    title: result.opened[0]?.open.scenario.name ?? file,
    command: `${session.call} run ${quoted(file)}${scenarioFlags(flags)} ${seeds}`,
    caption: [
      file === '-' ? 'standard input' : basename(file),
      `${count(result.done, 'run')} from seed ${first}`,
      `Schism ${packageVersion()}`,
    ].join(' · '),
    scenario: result.opened[0]?.written ?? '',
    keys: shortKeys(result.keys),
    points: result.points.map((counted) => ({
      labels: counted.point.map(labelOf),
      positions: counted.point.map(({ value }) => positionOf(value)),
      figures: figures.map((figure) => {
        const estimate = shownEstimate(counted, figure) ?? null;
        const value = estimate?.value ?? null;
        const { low, high } = shownInterval(estimate);
        return { title: figure.title, value, low, high, text: cellOf(counted, figure) };
      }),
      latency: curveOf(counted.summary.latency),
      failover: curveOf(counted.summary.failover),
    })),
    table: tableOf(result),
    notes: notesOf(result),
    verdicts: stripVTControlCharacters(verdictsText(result, flags, session)),
  };
}

function positionOf(value: unknown): number | null {
  if (typeof value === 'string') return parseDuration(value);
  return typeof value === 'number' ? value : null;
}

function curveOf(distribution: Distribution): Quantile[] {
  const total = distribution.reduce((sum, [, count]) => sum + count, 0);
  const curve: Quantile[] = [];
  let below = 0;
  for (const [ms, count] of distribution) {
    if (below === 0) curve.push({ ms, share: 0 });
    below += count;
    const share = below / total;
    if (share === 1 || share - (curve.at(-1)?.share ?? 0) >= 1 / STEPS) curve.push({ ms, share });
  }
  return curve;
}
