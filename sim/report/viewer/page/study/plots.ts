/** The plots of a study. Each is one SVG with its legend, so that a saved plot is complete. */
import * as Plot from '@observablehq/plot';
import type { PlottedPoint, StudyPage } from '../../model/study.ts';

interface Axes {
  /** The index of the key on the horizontal axis. The other keys make the series. */
  readonly key: number;
  readonly isLogarithmic: boolean;
}

const WIDTH = 420;
const HEIGHT = 270;
const AXIS_HEIGHT = 44;
const LEGEND_ROW = 16;
/** The default scheme has this many colours. */
const COLOURS = 10;
/** About this many characters fit below the horizontal axis. */
const AXIS_CHARACTERS = 54;
const CAPTION_HEIGHT = 22;
/** They tell curves apart in black and white. */
const DASHES = ['none', '7 3', '1.5 3', '8 3 1.5 3', '3 3', '13 4', '6 3 1.5 3 1.5 3'];

/** The indexes of the keys that have several values. */
export function variedKeys({ keys, points }: StudyPage): number[] {
  return [...keys.keys()].filter((i) => new Set(points.map(({ labels }) => labels[i])).size > 1);
}

export function isNumeric({ points }: StudyPage, key: number): boolean {
  return points.every(({ positions }) => positions[key] !== null);
}

export function isConstant({ points }: StudyPage, title: string): boolean {
  const values = points.map(({ figures }) => figures.find((one) => one.title === title)?.value);
  return new Set(values).size === 1;
}

/** One figure against a key, with its intervals. */
export function figurePlot(study: StudyPage, title: string, axes: Axes): Element {
  const others = variedKeys(study).filter((key) => key !== axes.key);
  const isLine = isNumeric(study, axes.key);
  const data = study.points.map((point) => ({
    ...point.figures.find((figure) => figure.title === title),
    tick: String(point.labels[axes.key]),
    x: isLine ? (point.positions[axes.key] as number) : String(point.labels[axes.key]),
    series: seriesOf(study, point, others),
  }));
  const xs = [...new Set(data.map(({ x }) => x))];
  const isLogarithmic = axes.isLogarithmic && data.every(({ value, low }) => (low ?? value) !== 0);
  const isAllZero = data.every(({ value }) => !value);
  const label = study.keys[axes.key] ?? '';
  const names = new Map(data.map(({ x, tick }) => [Number(x), tick]));
  const isSpread = axes.isLogarithmic && xs.every((x) => Number(x) > 0);
  const ticks = isLine
    ? ticksAt(names, isSpread ? Math.log : Number)
    : { lineWidth: AXIS_CHARACTERS / 2 / xs.length, fontSize: 10 };
  return withLegend(study, data, 'symbol', {
    ariaLabel: `${title} against ${label}`,
    x: isLine ? { inset: 14, type: isSpread ? 'log' : 'linear' } : { type: 'point', domain: xs },
    y: { label: title, ...scaleOf(isLogarithmic), ...(isAllZero && { domain: [0, 1] }) },
    marks: [
      Plot.axisX({ label, labelAnchor: 'center', labelOffset: AXIS_HEIGHT - 6, ...ticks }),
      Plot.ruleX(data, { x: 'x', y1: 'low', y2: 'high', stroke: 'series', marker: 'tick' }),
      isLine ? Plot.line(data, { x: 'x', y: 'value', stroke: 'series', sort: 'x' }) : null,
      Plot.dot(data, { x: 'x', y: 'value', fill: 'series', symbol: 'series', title: 'text' }),
    ],
  });
}

/** A tick at each measured value. It has no name if that would overlap the last one. */
function ticksAt(
  names: ReadonlyMap<number, string>,
  scale: (x: number) => number,
): Plot.AxisXOptions {
  const ticks = [...names.keys()].sort((a, b) => a - b);
  const character = (scale(Math.max(...ticks)) - scale(Math.min(...ticks))) / AXIS_CHARACTERS;
  const shown = new Map<number, string>();
  let freeFrom = -Infinity;
  for (const x of ticks) {
    const name = names.get(x) ?? '';
    const half = (character * (1.2 * name.length + 1)) / 2;
    if (scale(x) - half < freeFrom) continue;
    shown.set(x, name);
    freeFrom = scale(x) + half;
  }
  return { ticks, text: (x: number) => shown.get(x) ?? '' };
}

const DISTRIBUTIONS = {
  latency: { x: 'Latency (ms)', y: 'Confirmed operations within this time (%)' },
  failover: { x: 'Failover (ms)', y: 'Finished failovers within this time (%)' },
} as const;

/** The cumulative distribution of each point. */
export function distributionPlot(
  study: StudyPage,
  kind: keyof typeof DISTRIBUTIONS,
  axes: Axes,
): Element {
  const varied = variedKeys(study);
  const data = study.points.flatMap((point) => {
    const series = seriesOf(study, point, varied);
    return point[kind].map(({ ms, share }) => ({ ms, percent: 100 * share, series }));
  });
  const { x, y } = DISTRIBUTIONS[kind];
  // A long tail would press all curves against the left edge of a linear axis.
  const longest = data.reduce((most, { ms }) => Math.max(most, ms), 0);
  const hasTail = data.some(({ ms, percent }) => percent >= 50 && 10 * ms < longest);
  const isLogarithmic = (axes.isLogarithmic || hasTail) && data.every(({ ms }) => ms > 0);
  return withLegend(study, data, 'dashes', {
    ariaLabel: `Distribution of ${kind}`,
    x: { label: x, labelAnchor: 'center', labelOffset: AXIS_HEIGHT - 6, ...scaleOf(isLogarithmic) },
    y: { label: y, domain: [0, 100], grid: true },
    marks: seriesIn(data).map((name, i) =>
      Plot.line(
        data.filter(({ series }) => series === name),
        { x: 'ms', y: 'percent', curve: 'step-after', ...strokeOf(i) },
      ),
    ),
  });
}

function scaleOf(isLogarithmic: boolean): Plot.ScaleOptions {
  return isLogarithmic
    ? { type: 'log', grid: true, tickFormat: ',~f' }
    : { zero: true, nice: true, grid: true };
}

function seriesOf(study: StudyPage, { labels }: PlottedPoint, keys: readonly number[]): string {
  return keys.map((key) => `${study.keys[key]} = ${labels[key]}`).join(', ');
}

function seriesIn(data: readonly { series: string }[]): string[] {
  return [...new Set(data.map(({ series }) => series))];
}

function strokeOf(nth: number): Plot.MarkOptions {
  const strokeDasharray = DASHES[nth % DASHES.length] as string;
  return { stroke: 'series', strokeWidth: 1.5, strokeLinecap: 'butt', strokeDasharray };
}

/** The legend's sample of a curve. */
const STROKE: Plot.SymbolImplementation = {
  draw(path: CanvasPath) {
    path.moveTo(-26, 0);
    path.lineTo(4, 0);
  },
};

/** Plot's own legend is HTML beside the SVG, so this one is made of marks below the axis. */
function withLegend(
  { caption }: StudyPage,
  data: readonly { series: string }[],
  sample: 'symbol' | 'dashes',
  options: Plot.PlotOptions,
): Element {
  const domain = seriesIn(data);
  const named = domain.filter((series) => series !== '');
  const legend = named.map((series, i) => {
    const place = { frameAnchor: 'bottom-left', dy: AXIS_HEIGHT + LEGEND_ROW * (i + 0.5) } as const;
    const look =
      sample === 'symbol'
        ? { fill: 'series', symbol: 'series' }
        : { ...strokeOf(i), symbol: STROKE };
    return [
      Plot.dot([{ series }], { ...place, ...look, r: 4 }),
      Plot.text([series], { ...place, dx: 10, lineAnchor: 'middle' }),
    ];
  });
  const below = LEGEND_ROW * named.length + CAPTION_HEIGHT;
  const source = Plot.text([caption], {
    frameAnchor: 'bottom-right',
    dy: AXIS_HEIGHT + below - 4,
    fontSize: 9,
    fill: '#57606a',
    lineWidth: 40,
    textOverflow: 'ellipsis-middle',
  });
  return Plot.plot({
    ...options,
    width: WIDTH,
    height: HEIGHT + below,
    marginTop: 30,
    marginLeft: 52,
    marginBottom: AXIS_HEIGHT + below,
    style: { fontSize: '12px', background: 'white' },
    color: { domain, type: 'ordinal', scheme: domain.length > COLOURS ? 'turbo' : 'observable10' },
    symbol: { domain },
    marks: [options.marks, legend, source],
  });
}
