/** The data of `run --report`. */
import { stripVTControlCharacters } from 'node:util';
import type { Quantile, StudyPage } from '../../../report/viewer/index.ts';
import type { Distribution } from '../../../trace/metrics/index.ts';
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
    keys: shortKeys(result.keys),
    points: result.points.map((counted) => ({
      labels: counted.point.map(labelOf),
      figures: figures.map((figure) => {
        const { value = null, low = null, high = null } = shownEstimate(counted, figure) ?? {};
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
