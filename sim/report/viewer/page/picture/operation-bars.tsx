/** A history's violation: a bar for each operation on its keys, from its start to its end. */
import { useState } from 'preact/hooks';
import { go } from '../app-state.ts';
import type { TracePane } from '../pane.ts';

export function OperationBars({ pane }: { pane: TracePane }) {
  const { operations = [], facts = [] } = pane.store.violation ?? {};
  const [isWhole, setWhole] = useState(false);
  const named = operations.filter(
    (one) => one.isInConflict || facts.some(({ event = -1 }) => event === one.completeEvent),
  );
  const rows = isWhole || named.length === 0 ? operations : named;
  // Only the order decides a violation, and on a scale of time most bars would be dots.
  const all = rows.flatMap((one) => [one.invokedAt, one.completedAt ?? Infinity]);
  const times = [...new Set(all)].toSorted((a, b) => a - b);
  const percentAt = (at: number) => (100 * times.indexOf(at)) / Math.max(1, times.length - 1);
  const now = percentAt(times.findLast((at) => at <= (pane.event?.at ?? 0)) ?? -1);
  return (
    <>
      <ol class="history operations" aria-label="operations">
        {rows.map(
          ({ client, text, outcome, invokedAt, completedAt, isInConflict, ...events }, i) => (
            <li key={i} class={isInConflict ? 'in-conflict' : ''}>
              <button
                type="button"
                class="link"
                onClick={() => go(events.completeEvent ?? events.invokeEvent ?? 0)}
              >
                {isInConflict && '▶ '}
                {client} {text}
              </button>
              <span class="quiet">
                {Math.round(invokedAt / 1000)}–
                {completedAt === null ? '?' : Math.round(completedAt / 1000)} ms
              </span>
              <span class="track">
                <span
                  class={`bar ${outcome}`}
                  style={{
                    left: `${percentAt(invokedAt)}%`,
                    right: `${100 - percentAt(completedAt ?? Infinity)}%`,
                  }}
                />
                {now >= 0 && <span class="now" style={{ left: `${now}%` }} />}
              </span>
            </li>
          ),
        )}
      </ol>
      {rows.length < operations.length && (
        <button type="button" class="link" onClick={() => setWhole(true)}>
          show {operations.length - rows.length} nearby operations
        </button>
      )}
    </>
  );
}
