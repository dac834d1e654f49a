/** The whole run on one strip: leaders, partitions, crashes, marks, and the visible window. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { milliseconds } from '../../../../trace/index.ts';
import { inSteps } from '../../model/query/grammar.ts';
import { go } from '../app-state.ts';
import { coloursOf } from './colours.ts';
import { drawRun, eventAt, laneCount, namesWidth, shareAt } from './draw-overview.ts';
import { filterText, type TracePane } from '../pane.ts';
import { repaint, windowSize } from '../theme.ts';

const LANE = 14;
const AXIS = 18;

/** A press becomes a drag after this many pixels. */
const DRAG = 5;

export function Overview({ pane }: { pane: TracePane }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const begun = useRef<number | null>(null);
  /** The range being selected, in pixels from the left. */
  const [brush, setBrush] = useState<readonly [number, number] | null>(null);
  const { store } = pane;
  const lanes = laneCount(store);
  const height = AXIS * 2 + LANE * lanes;
  const { width } = windowSize.value;
  const step = pane.step.value;

  // Drawing the run is too slow to repeat at each step. Only `Place` follows the cursor.
  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d') ?? null;
    if (element === null || context === null) return;
    element.width = element.clientWidth * devicePixelRatio;
    element.height = height * devicePixelRatio;
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    const size = { width: element.clientWidth, height, lane: LANE, axis: AXIS };
    drawRun(context, pane, size, coloursOf(element));
  }, [store, height, width, pane.scanned.value, repaint.value]);

  const eventUnder = (x: number) => eventAt(store, x, canvas.current?.clientWidth ?? 1);
  const onUp = (event: PointerEvent) => {
    begun.current = null;
    setBrush(null);
    if (brush === null) go(eventUnder(event.offsetX));
    else filterText.value = inSteps(filterText.value, eventUnder(brush[0]), eventUnder(brush[1]));
  };

  return (
    <section
      class="overview"
      aria-label="the whole run"
      style={{ '--names': `${namesWidth(pane.store)}px` }}
    >
      <Place pane={pane} height={AXIS + LANE * lanes} />
      <canvas
        ref={canvas}
        aria-hidden="true"
        style={{ height: `${height}px` }}
        title="click: go there · drag: show only that part"
        onPointerDown={(event) => {
          begun.current = event.offsetX;
          event.currentTarget.setPointerCapture(event.pointerId);
        }}
        onPointerMove={({ offsetX }) => {
          const from = begun.current;
          if (from === null || (brush === null && Math.abs(offsetX - from) < DRAG)) return;
          setBrush([Math.min(from, offsetX), Math.max(from, offsetX)]);
        }}
        onPointerUp={onUp}
      />
      {brush !== null && (
        <i
          class="brush"
          aria-hidden="true"
          style={{ left: `${brush[0]}px`, width: `${brush[1] - brush[0]}px` }}
        />
      )}
      <input
        type="range"
        aria-label="step"
        aria-valuetext={`step ${step}, ${milliseconds(store.columns.at[Math.max(0, step)] ?? 0)}`}
        min={store.first - 1}
        max={store.count - 1}
        value={step}
        onInput={(event) => go(Number(event.currentTarget.value))}
      />
    </section>
  );
}

/** The cursor, and the part of the run whose rows are on the page. */
function Place({ pane, height }: { pane: TracePane; height: number }) {
  const { store } = pane;
  void pane.scanned.value;
  const at = (index: number) => shareAt(store, store.columns.at[Math.max(0, index)] ?? 0) * 100;
  const first = at(pane.eventOf(pane.top.value));
  const lastRow = Math.min(pane.rowCount.value - 1, pane.top.value + pane.visibleRowCount.value);
  const last = at(pane.eventOf(Math.max(0, lastRow)));
  return (
    <div class="place" aria-hidden="true" style={{ height: `${height}px` }}>
      <i class="window" style={{ left: `${first}%`, width: `${Math.max(0, last - first)}%` }} />
      <i class="cursor" style={{ left: `${at(pane.step.value)}%` }} />
    </div>
  );
}
