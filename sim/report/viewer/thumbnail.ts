/** A lesson's run as a small picture: a line for each node, time from left to right. */
import { arrowsIn } from './model/arrows.ts';
import { Effects } from './model/causes.ts';
import { termColour } from './model/palette.ts';
import type { Store } from './model/store.ts';

const WIDTH = 280;
const HEIGHT = 84;
const EDGE = 8;
/** Of a longer run only the roles are drawn, because its events would cover the picture. */
const MOST_EVENTS = 200;

/**
 * An SVG for a run, in the surrounding page's colours (`--line`, `--ink`, `--bad`). It does
 * not reveal the outcome.
 */
export function thumbnail(store: Store): string {
  const { columns, count, first, header, summary } = store;
  // A single node alone would leave the picture empty.
  const lanes = header.nodes.length + (header.nodes.length === 1 ? header.clients.length : 0);
  const x = (index: number) => {
    const share = (Math.max(first, index) - first) / Math.max(1, count - 1 - first);
    return Math.round(EDGE + share * (WIDTH - 2 * EDGE));
  };
  const y = (lane: number) =>
    Math.round(EDGE + (lanes === 1 ? 0.5 : lane / (lanes - 1)) * (HEIGHT - 2 * EDGE));
  const parts: string[] = [];
  for (const [lane, spans] of summary.spans.entries()) {
    for (const [i, { index, status, leads, epoch }] of spans.entries()) {
      const colour = leads ? termColour(epoch) : 'var(--line)';
      const dash = status === 'up' ? '' : ' stroke-dasharray="1 5"';
      const look = `stroke="${colour}" stroke-width="${leads ? 5 : 2}"${dash}`;
      const [from, to] = [x(index), x(spans[i + 1]?.index ?? count - 1)];
      parts.push(`<path d="M${from} ${y(lane)}H${to}" ${look}/>`);
    }
  }
  const end = count - first <= MOST_EVENTS ? count : first;
  const arrows = end > first ? arrowsIn(store, new Effects(store), first, count) : [];
  for (const { from, to, fromEvent, toEvent, fate } of arrows) {
    if (Math.max(from, to) >= lanes || from < 0 || toEvent === null) continue;
    const colour = fate === 'lost' ? 'var(--bad)' : 'var(--ink)';
    const line = `M${x(fromEvent)} ${y(from)}L${x(toEvent)} ${y(to)}`;
    parts.push(`<path d="${line}" stroke="${colour}" opacity=".6"/>`);
  }
  for (let index = first; index < end; index++) {
    const lane = columns.actor[index] ?? -1;
    if (lane < 0 || lane >= lanes) continue;
    parts.push(`<circle cx="${x(index)}" cy="${y(lane)}" r="2.5" fill="var(--ink)"/>`);
  }
  const size = `viewBox="0 0 ${WIDTH} ${HEIGHT}"`;
  return `<svg ${size} aria-hidden="true" fill="none">${parts.join('')}</svg>`;
}
