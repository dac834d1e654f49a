/** One event in the list. It is re-rendered only when its props change. */
import { Component } from 'preact';
import { active, go, isPlaying } from '../app-state.ts';
import { rowCells, screenReaderText } from '../../model/describe-event.ts';
import type { TracePane } from '../pane.ts';

export interface EventRowProps {
  readonly pane: TracePane;
  /** The index of the run on the page. */
  readonly number: number;
  readonly index: number;
  /** Its place in the list, from 0. */
  readonly place: number;
  readonly isChosen: boolean;
  readonly isDim: boolean;
  /** The other run does not have it. */
  readonly isAlone: boolean;
  /** The scan has reached this event, so it is known whether it elects a leader. */
  readonly isScanned: boolean;
}

export class EventRow extends Component<EventRowProps> {
  override shouldComponentUpdate(next: EventRowProps): boolean {
    const names = Object.keys(next) as (keyof EventRowProps)[];
    return names.some((name) => next[name] !== this.props[name]);
  }

  override render({ pane, number, index, place, isChosen, isDim, isAlone }: EventRowProps) {
    const event = pane.store.event(index);
    const { cells, tone } = rowCells(pane.store, event);
    const [step, time, glyph, text, rest] = cells;
    return (
      <div
        id={`row-${number}-${index}`}
        class={`row ${tone}${isAlone ? ' alone' : ''}${isDim ? ' dim' : ''}`}
        role="row"
        aria-rowindex={place + 2}
        aria-selected={isChosen}
        aria-label={screenReaderText(pane.store, event) + (isAlone ? ', only in this trace' : '')}
        onMouseDown={() => {
          active.value = number;
          isPlaying.value = false;
          go(index);
        }}
      >
        <span role="gridcell" class="number">
          {step}
        </span>
        <span role="gridcell" class="number">
          {time}
        </span>
        <span role="gridcell" aria-label={pane.nameOf(event.actor)} />
        <span role="gridcell" class="text">
          <b aria-hidden="true">{glyph}</b> {text} <i>{rest}</i>
        </span>
      </div>
    );
  }
}
