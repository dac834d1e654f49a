/** A stacked area chart of counts over the duration of a campaign. */
import type { Point } from '../../frontends/campaign/index.ts';
import { number } from '../terminal/index.ts';
import { markup, type Markup } from './markup.ts';
import { timeText } from './text.ts';

export interface Band {
  readonly name: string;
  readonly countAt: (point: Point) => number;
}

const [WIDTH, HEIGHT] = [300, 130];

/** Hues a golden angle apart keep adjacent bands distinct, however many there are. */
export function colourOf(index: number): string {
  return `hsl(${(210 + index * 137.5) % 360} 55% ${[52, 66, 40][index % 3]}%)`;
}

export function chart(title: string, points: readonly Point[], bands: readonly Band[]): Markup {
  const sumAt = (point: Point, upTo: number) =>
    bands.slice(0, upTo).reduce((sum, { countAt }) => sum + countAt(point), 0);
  const most = Math.max(0, ...points.map((point) => sumAt(point, bands.length)));
  const endMs = points.at(-1)?.atMs ?? 0;
  const areas = bands.map(({ name }, index) => {
    const steps = points.map((point) => {
      const x = (WIDTH * point.atMs) / Math.max(1, endMs);
      const y = HEIGHT * (1 - sumAt(point, index + 1) / Math.max(1, most));
      return `H${x.toFixed(1)}V${y.toFixed(1)}`;
    });
    const path = `M0 ${HEIGHT}${steps.join('')}V${HEIGHT}Z`;
    return markup`<path d="${path}" fill="${colourOf(index)}"><title>${name}</title></path>`;
  });
  return markup`<figure><figcaption>${title}</figcaption>
<svg viewBox="0 -18 ${WIDTH} ${HEIGHT + 36}" role="img"
 aria-label="${title}: ${number(most)} within ${timeText(endMs)}">${areas.toReversed()}
<path class="axis" d="M0 0H${WIDTH}M0 ${HEIGHT}H${WIDTH}"/>
<text y="-5">${number(most)}</text><text y="${HEIGHT + 14}">0</text>
<text x="${WIDTH}" y="${HEIGHT + 14}" text-anchor="end">${timeText(endMs)}</text></svg></figure>`;
}
