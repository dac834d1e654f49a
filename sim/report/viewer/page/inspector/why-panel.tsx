/** The causal chain that leads to the selected step or its violation, as links. */
import { useState } from 'preact/hooks';
import { milliseconds } from '../../../../trace/index.ts';
import { why } from '../../model/causes.ts';
import { go } from '../app-state.ts';
import { describeEvent } from '../../model/describe-event.ts';
import { unrelatedEvents, type TracePane } from '../pane.ts';

/** Only the last steps are listed, at most this many. */
const LISTED = 200;

export function WhyPanel({ pane }: { pane: TracePane }) {
  const { store } = pane;
  const index = pane.step.value;
  // A click on a cause must not replace the list by the causes of that.
  const [visit, setVisit] = useState({ root: NaN, step: NaN });
  const root = visit.step === index ? visit.root : index;
  const { violation } = store;
  const isViolation = violation?.event === root;
  const found = isViolation ? pane.why.value : pane.isScanned.value ? why(store, [root]) : null;
  const chain = found?.chain ?? [];
  const marks = new Map<number, string>();
  for (const [i, { event }] of (violation?.facts ?? []).entries()) {
    if (event !== undefined) marks.set(event, `fact ${i + 1}`);
  }
  if (violation !== null) marks.set(violation.event, 'violation');
  // The event itself is among them.
  const others = (events: readonly number[]) => Math.max(0, events.length - 1);
  const before = others(found?.causes ?? []);
  const shown = chain.slice(-LISTED);
  const goToCause = (step: number) => {
    setVisit({ root, step });
    go(step);
  };
  return (
    <div>
      <h3>{isViolation ? 'What led to the violation' : `What led to step ${root}`}</h3>
      <p>
        {before} of {store.count} events causally precede it, {others(chain)} led to it directly.
      </p>
      {violation !== null && !isViolation && (
        <p>
          <button type="button" class="link" onClick={() => go(violation.event)}>
            What led to the violation?
          </button>
        </p>
      )}
      {isViolation && (
        <p>
          <label>
            show{' '}
            <select
              value={unrelatedEvents.value}
              onChange={(event) =>
                (unrelatedEvents.value = Number(event.currentTarget.value) as 0 | 1 | 2)
              }
            >
              <option value={0}>all events</option>
              <option value={1}>dim the others</option>
              <option value={2}>only the chain</option>
            </select>
          </label>
        </p>
      )}
      {chain.length > LISTED && (
        <p class="quiet">{chain.length - LISTED} earlier events are not shown.</p>
      )}
      <ol class="chain">
        {shown.map((one) => {
          const event = store.event(one);
          const { glyph, text } = describeEvent(pane.store, event);
          return (
            <li key={one} aria-current={one === index ? 'step' : undefined}>
              <button type="button" class="link" onClick={() => goToCause(one)}>
                {one} · {milliseconds(event.at)} · <span aria-hidden="true">{glyph}</span> {text}
              </button>
              {marks.has(one) && <b class="mark"> ▶ {marks.get(one)}</b>}
            </li>
          );
        })}
      </ol>
    </div>
  );
}
