/** The story that the terminal prints. A line selects its step, and expands to its events. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { StoryRow } from '../model/story-rows.ts';
import { revealCurrent } from './actions.ts';
import type { TracePane } from './pane.ts';
import { Step } from './step-link.tsx';
import { currentRow, hasMoved, isHeld, rows, selectRow } from './story-state.ts';

/** A line lists at most this many events. */
const LISTED = 100;

/** Whether spaces align it with its neighbours, which needs a font of fixed width. */
const isTableRow = (text: string): boolean => /\S {2,}\S/.test(text);

export function Story({ pane }: { pane: TracePane }) {
  const list = useRef<HTMLOListElement>(null);
  const current = currentRow.value;
  useLayoutEffect(() => revealCurrent(list.current), [current]);
  // On a phone the page itself scrolls. It follows the reader's moves, but opens at its heading.
  useLayoutEffect(() => {
    if (!hasMoved.value) return;
    list.current?.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' });
  }, [current, hasMoved.value]);
  return (
    <ol ref={list} class="story" aria-label="story">
      {rows.value.map((row, i) => (
        <li key={i} aria-current={row === current} class={row.mark}>
          <Line pane={pane} row={row} />
        </li>
      ))}
    </ol>
  );
}

function Line({ pane, row }: { pane: TracePane; row: StoryRow }) {
  const { at, text, details, place, mark, folded, events = [] } = row;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <span class="quiet">{Math.round(at / 1000)} ms</span>
      <div>
        <button
          type="button"
          class="link line"
          disabled={!isHeld(pane, row)}
          onClick={() => selectRow(pane, row)}
        >
          {mark !== undefined && <span class={pane.store.violation ? 'bad' : 'good'}>▶ </span>}
          {text}
          {folded.length > 0 && <span class="quiet"> (and more output)</span>}
          {place !== undefined && <span class="quiet"> {place}</span>}
        </button>
        {[...details, ...(isOpen ? folded : [])].map((detail, i) => (
          <p key={i} class="quiet">
            {isTableRow(detail) ? <code>{detail}</code> : detail}
          </p>
        ))}
        {isOpen && (
          <p class="events">
            {events.slice(0, LISTED).map((index) => (
              <Step key={index} pane={pane} index={index} />
            ))}
            {events.length > LISTED && `… and ${events.length - LISTED} more`}
          </p>
        )}
      </div>
      {events.length + folded.length > 0 && (
        <button
          type="button"
          class="field"
          title="the events of this line"
          aria-label="expand"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? '−' : '+'}
        </button>
      )}
    </>
  );
}
