/** Draws the overview strip: virtual time from left to right, a lane for each node. */
import { lanesOf } from '../../model/lanes.ts';
import type { Store } from '../../model/store.ts';
import { inkOn, termColour } from '../../model/palette.ts';
import type { Colours } from './colours.ts';
import { stroke } from './draw-lanes.ts';
import type { TracePane } from '../pane.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
  readonly lane: number;
  readonly axis: number;
}

const nodesIn = (store: Store) =>
  lanesOf(store).filter((actor) => actor < store.header.nodes.length);

/** One lane per node, and one for the clients' operations. */
export function laneCount(store: Store): number {
  return nodesIn(store).length + (store.header.clients.length > 0 ? 1 : 0);
}

/** Pixels for the names at the left; longer names are squeezed. */
export function namesWidth({ header }: Store): number {
  return Math.min(140, Math.max(46, ...header.nodes.map((name) => 10 + 7 * name.length)));
}

/** The right margin (`.place` in style/frame.css). */
const MARGIN = 8;

/** Draws everything that does not change when the cursor or the window moves. */
export function drawRun(
  context: CanvasRenderingContext2D,
  { store }: TracePane,
  { width, height, lane, axis }: Size,
  colours: Colours,
): void {
  const { header, summary, violation } = store;
  context.clearRect(0, 0, width, height);
  const x = scaleOf(store, width);
  const names = namesWidth(store);
  const actors = nodesIn(store);
  const shown = actors.map((node) => header.nodes[node] as string);
  const bottom = axis + lane * laneCount(store);
  drawDensity(context, store, width, axis, colours);
  for (const cut of summary.cuts) {
    const from = x(cut.at);
    const to = cut.to === null ? width : x(cut.to.at);
    for (const [i, name] of shown.entries()) {
      const group = cut.sides.findIndex((nodes) => nodes.includes(name));
      if (group < 0) continue;
      context.fillStyle = colours.cut[group % colours.cut.length] as string;
      context.fillRect(from, axis + i * lane, Math.max(2, to - from), lane);
    }
    context.strokeStyle = colours.bad;
    context.setLineDash([4, 3]);
    for (const edge of [from, to]) stroke(context, edge, axis, edge, bottom);
    context.setLineDash([]);
  }
  context.font = '11px system-ui, sans-serif';
  context.textBaseline = 'middle';
  for (const [i, name] of shown.entries()) {
    const y = axis + (i + 0.5) * lane;
    context.fillStyle = colours.ink;
    context.fillText(name, 4, y, names - 8);
    drawNode(context, store, actors[i] as number, y, x, width, colours);
  }
  if (header.clients.length > 0) drawClients(context, store, bottom - lane, x, width, colours);
  for (const { at, nodes, kind } of summary.marks) {
    context.fillStyle = colours.warn;
    const lanes = nodes.map((name) => shown.indexOf(name)).filter((i) => i >= 0);
    for (const i of lanes.length > 0 ? lanes : [0]) {
      context.fillText(GLYPHS[kind] ?? '■', x(at) - 4, axis + (i + 0.5) * lane);
    }
  }
  drawAxis(context, store, x, bottom, width, colours);
  if (violation !== null) {
    const at = x(violation.at);
    context.strokeStyle = colours.bad;
    context.fillStyle = colours.bad;
    context.lineWidth = 2;
    stroke(context, at, 0, at, bottom);
    context.fillText('▼', at - 5, 7);
  }
}

/** The symbol for each kind of mark. */
const GLYPHS: Readonly<Record<string, string>> = {
  byzantine: '⚑',
  crash: '✕',
  kill: '✕',
  stop: '✕',
  upgrade: '▴',
  wipe: '✕',
  restart: '▴',
  pause: '‖',
  resume: '▸',
  'clock-step': '◔',
  'clock-drift': '◔',
  disk: '▬',
  request: '◆',
  break: '≠',
  'one-sided-break': '≠',
  blackhole: '≠',
  'new-address': '▴',
  heal: '+',
};

function drawNode(
  context: CanvasRenderingContext2D,
  store: Store,
  node: number,
  y: number,
  x: (at: number) => number,
  width: number,
  colours: Colours,
): void {
  const spans = store.summary.spans[node] ?? [];
  const end = store.endAt;
  for (const [i, { at, status, leads, epoch }] of spans.entries()) {
    const from = x(at);
    const to = Math.min(width, x(spans[i + 1]?.at ?? end));
    if (status !== 'up') {
      context.setLineDash(status === 'down' ? [2, 4] : [6, 3]);
      context.strokeStyle = colours.faint;
      context.lineWidth = 2;
      stroke(context, from, y, to, y);
      context.setLineDash([]);
      continue;
    }
    context.fillStyle = leads ? termColour(epoch) : colours.line;
    const thick = leads ? 9 : 2;
    context.fillRect(from, y - thick / 2, Math.max(1, to - from), thick);
    if (!leads || epoch < 0 || to - from < 24) continue;
    context.fillStyle = inkOn(epoch);
    context.font = 'bold 10px system-ui, sans-serif';
    context.fillText(store.panel.epochText(epoch), from + 3, y);
    context.font = '11px system-ui, sans-serif';
  }
}

/** A bar from invocation to response: blue if it succeeded, thin and red otherwise. */
function drawClients(
  context: CanvasRenderingContext2D,
  { summary, header, endAt }: Store,
  top: number,
  x: (at: number) => number,
  width: number,
  colours: Colours,
): void {
  context.fillStyle = colours.ink;
  context.fillText(header.clients.length === 1 ? (header.clients[0] ?? '') : 'clients', 4, top + 7);
  for (const { client, at, end } of summary.operations) {
    const isGood = end?.type === 'ok';
    const [from, to] = [x(at), Math.min(width, x(end?.at ?? endAt))];
    const y = top + 2 + 4 * (client % 3);
    context.fillStyle = isGood ? colours.accent : colours.bad;
    context.fillRect(from, y, Math.max(1, to - from), isGood ? 2 : 1);
  }
}

function drawDensity(
  context: CanvasRenderingContext2D,
  store: Store,
  width: number,
  axis: number,
  colours: Colours,
): void {
  const counts = densityOf(store, Math.max(1, Math.ceil(width)));
  let most = 1;
  for (const count of counts) most = Math.max(most, count);
  context.fillStyle = colours.faint;
  for (const [at, count] of counts.entries()) {
    const high = Math.ceil((count / most) * (axis - 4));
    if (high > 0) context.fillRect(at, axis - 2 - high, 1, high);
  }
}

interface Density {
  readonly width: number;
  readonly counts: Int32Array;
  /** Events before this one are counted. */
  upTo: number;
}

/** Counts are cached, because counting a million events takes longer than drawing. */
const densities = new WeakMap<Store, Density>();

function densityOf(store: Store, width: number): Int32Array {
  let known = densities.get(store);
  if (known?.width !== width) {
    known = { width, counts: new Int32Array(width), upTo: store.first };
    densities.set(store, known);
  }
  const x = scaleOf(store, width);
  for (; known.upTo < store.scanned; known.upTo++) {
    const at = Math.floor(x(store.columns.at[known.upTo] as number));
    if (at >= 0 && at < width) known.counts[at] = (known.counts[at] as number) + 1;
  }
  return known.counts;
}

function drawAxis(
  context: CanvasRenderingContext2D,
  { columns, endAt, first }: Store,
  x: (at: number) => number,
  y: number,
  width: number,
  colours: Colours,
): void {
  const from = columns.at[first] ?? 0;
  const to = Math.max(from + 1, endAt);
  const step = roundStep(((to - from) / width) * 110);
  context.fillStyle = colours.ink;
  for (let at = Math.ceil(from / step) * step; at <= to; at += step) {
    context.fillRect(x(at), y, 1, 5);
    if (x(at) < width - 60) context.fillText(`${at / 1000} ms`, x(at) + 3, y + 9);
  }
}

/** Rounds a tick interval up to 1, 2, 5, 10, 20, … microseconds. */
function roundStep(rough: number): number {
  for (let ten = 1; ; ten *= 10) {
    const found = [1, 2, 5].find((digit) => digit * ten >= rough);
    if (found !== undefined) return found * ten;
  }
}

function scaleOf(store: Store, width: number): (at: number) => number {
  const names = namesWidth(store);
  return (at) => names + shareAt(store, at) * (width - names - MARGIN);
}

/** How much of the run has passed at a time, from 0 to 1. */
export function shareAt({ columns, endAt, first }: Store, at: number): number {
  const from = columns.at[first] ?? 0;
  const to = Math.max(from + 1, endAt);
  return Math.max(0, at - from) / (to - from);
}

/** The event nearest to a place on the strip. */
export function eventAt(store: Store, place: number, width: number): number {
  const { columns, first, count } = store;
  const x = scaleOf(store, width);
  let low = first;
  let high = count - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (x(columns.at[middle] as number) < place) low = middle + 1;
    else high = middle;
  }
  return low;
}
