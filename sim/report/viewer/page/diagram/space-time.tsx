/** The events of a trace: rows that a screen reader can read, over a canvas of lanes and arrows. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { active, rowHeight } from '../app-state.ts';
import { inkOn, termColour } from '../../model/palette.ts';
import { coloursOf } from './colours.ts';
import { spanAt, type Geometry } from './draw-lanes.ts';
import { drawDiagram } from './draw-diagram.ts';
import { EventRow } from './event-row.tsx';
import { isByzantine } from '../replayed.ts';
import { focused } from '../lesson-state.ts';
import { useScrolling } from './scrolling.ts';
import { unrelatedEvents, type TracePane } from '../pane.ts';
import { repaint } from '../theme.ts';

/** Pixels of the columns for step and time, and between all columns (`style/events.css`). */
const NUMBER = 54;
const TIME = 84;
const GAP = 8;

/** More lanes are squeezed into the window, and only that of the chosen event has its name. */
const NAMED_LANES = 40;
const NAME = 60;

export function SpaceTime({ pane, number }: { pane: TracePane; number: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const actors = pane.lanes.value;
  const lanes = actors.length;
  const high = rowHeight.value;
  const { box, room, height, onScroll } = useScrolling(pane, high);
  const place = columnsIn(room, lanes);
  const { laneWidth, width } = place;
  const rows = pane.rowCount.value;
  const first = pane.top.value;
  const visible = pane.visibleRowCount.value;
  const shown = Array.from({ length: Math.max(0, Math.min(visible + 1, rows - first)) }, (_, i) =>
    pane.eventOf(first + i),
  );
  const chosen = pane.step.value;
  const isSqueezed = lanes > NAMED_LANES;
  const nameWidth = isSqueezed ? NAME : laneWidth;
  const chosenLane = pane.store.columns.actor[chosen];
  const isActive = active.value === number;
  const dim = dimOf(pane);
  // Effects do not subscribe to signals, so read here those that the canvas depends on.
  void [pane.effects.value, pane.scanned.value, repaint.value];

  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d') ?? null;
    if (element === null || context === null) return;
    const tall = (visible + 1) * high;
    const ratio = devicePixelRatio;
    // Setting the size forces a layout, so set it only when it changes.
    const [wide, deep] = [Math.floor(width * ratio), Math.floor(tall * ratio)];
    if (element.width !== wide) element.width = wide;
    if (element.height !== deep) element.height = deep;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, wide, deep);
    context.save();
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const laneOf = new Map(actors.map((actor, lane) => [actor, lane]));
    const geometry: Geometry = {
      x: (actor) => 8 + laneWidth * ((laneOf.get(actor) ?? 0) + 0.5),
      y: (row) => (row - first + 0.5) * high,
      laneWidth,
      rowHeight: high,
      width,
      height: tall,
    };
    const window = { firstRow: first, events: shown };
    drawDiagram(context, pane, window, geometry, coloursOf(element), dim);
    context.restore();
  });

  const columns = `${NUMBER}px ${place.time}px ${width}px minmax(8em, 1fr)`;
  return (
    <div
      class={`rows ${isActive ? 'active' : ''}`}
      id={`rows-${number}`}
      ref={box}
      role="grid"
      aria-label={`events of ${pane.name}`}
      aria-rowcount={rows + 1}
      aria-colcount={4}
      aria-activedescendant={shown.includes(chosen) ? `row-${number}-${chosen}` : undefined}
      tabIndex={0}
      onScroll={onScroll}
      onFocus={() => (active.value = number)}
    >
      <div class="head" role="row" aria-rowindex={1} style={{ gridTemplateColumns: columns }}>
        <span role="columnheader">step</span>
        <span role="columnheader">time</span>
        <span role="columnheader" class="names">
          {actors.map(
            (actor, i) =>
              (!isSqueezed || actor === chosenLane) && (
                <span
                  key={actor}
                  class={focused.value.has(pane.nameOf(actor)) ? 'focused' : ''}
                  style={{
                    left: `${8 + laneWidth * i + (laneWidth - nameWidth) / 2}px`,
                    width: `${nameWidth}px`,
                  }}
                >
                  <LaneName name={pane.nameOf(actor)} />
                  {isByzantine(pane, actor) && <abbr title="Byzantine">⚑</abbr>}
                  <LaneStatus pane={pane} lane={actor} isNarrow={nameWidth < 36} />
                </span>
              ),
          )}
        </span>
        <span role="columnheader">event</span>
      </div>
      <div class="spacer" role="presentation" style={{ height: `${height}px` }}>
        <div
          class="viewport"
          role="presentation"
          style={{
            height: `${(visible + 1) * high}px`,
            '--columns': columns,
            '--high': `${high}px`,
          }}
        >
          <canvas
            ref={canvas}
            aria-hidden="true"
            style={{
              left: `${NUMBER + place.time + 3 * GAP}px`,
              width: `${width}px`,
              height: `${(visible + 1) * high}px`,
            }}
          />
          {shown.map((index, i) => (
            <EventRow
              key={index}
              pane={pane}
              number={number}
              index={index}
              place={first + i}
              isChosen={index === chosen}
              isDim={dim !== null && dim(index)}
              isAlone={pane.isOnlyHere.value?.(index) === true}
              isScanned={index < pane.scanned.value}
            />
          ))}
        </div>
      </div>
    </div>
  );
}

/** To leave room for the text, lanes get narrower, and a narrow window drops the time column. */
function columnsIn(
  room: number,
  lanes: number,
): { time: number; laneWidth: number; width: number } {
  const time = room < 700 ? 0 : TIME;
  const free = room - NUMBER - time - 5 * GAP;
  const share = time === 0 ? 0.42 : 0.55;
  const laneWidth = Math.max(lanes > NAMED_LANES ? 0 : 20, Math.min(66, (free * share) / lanes));
  return { time, laneWidth, width: Math.ceil(laneWidth * lanes + 2 * GAP) };
}

/** A long name is cut before its number, which tells it from its neighbours. */
function LaneName({ name }: { name: string }) {
  const [, stem, number] = /^(.{3,}?)(\d*)$/.exec(name) ?? [];
  if (stem === undefined) return <>{name}</>;
  return (
    <span class="name" title={name}>
      <span class="stem">{stem}</span>
      {number}
    </span>
  );
}

/** Symbols for lanes that are too narrow for the word. */
const OUT = { down: '✕', paused: '‖' } as const;

/** Shown under a node's name: whether it leads at the cursor, and its term, view or ballot. */
function LaneStatus(given: { pane: TracePane; lane: number; isNarrow: boolean }) {
  const { pane, lane, isNarrow } = given;
  const { summary, panel } = pane.store;
  // The spans grow during the scan.
  void pane.scanned.value;
  const span = spanAt(summary.spans[lane] ?? [], pane.step.value);
  if (span === undefined) return null;
  const { status, leads, epoch, role } = span;
  const term = epoch < 0 ? '' : panel.epochText(epoch);
  const style = leads ? { background: termColour(epoch), color: inkOn(epoch) } : {};
  return (
    <small aria-hidden="true" class={leads ? 'leads' : ''} style={style} title={role}>
      {status === 'up' ? `${leads ? '★' : ''}${term}` : isNarrow ? OUT[status] : status}
    </small>
  );
}

/** Selects the events to dim while the causes of a violation are highlighted. */
function dimOf(pane: TracePane): ((index: number) => boolean) | null {
  const why = pane.why.value;
  if (unrelatedEvents.value !== 1 || why === null) return null;
  const causes = new Set(why.chain);
  return (index) => !causes.has(index);
}
