/** A history's violation: a bar for each operation on its keys, from its start to its end. */
import type { TracedViolation } from '../../../trace/index.ts';
import { go } from './app-state.ts';

type Operations = NonNullable<TracedViolation['operations']>;

export function OperationBars({ operations }: { operations: Operations }) {
  const rows = operations.toSorted((a, b) => Number(b.isInConflict) - Number(a.isInConflict));
  // Only the order decides a violation, and on a scale of time most bars would be dots.
  const all = operations.flatMap((one) => [one.invokedAt, one.completedAt ?? Infinity]);
  const times = [...new Set(all)].toSorted((a, b) => a - b);
  const percentAt = (at: number) => (100 * times.indexOf(at)) / Math.max(1, times.length - 1);
  return (
    <ol class="history operations" aria-label="operations">
      {rows.map(({ client, text, outcome, invokedAt, completedAt, isInConflict, ...events }, i) => (
        <li key={i} class={isInConflict ? 'in-conflict' : ''}>
          <button
            type="button"
            class="link"
            onClick={() => go(events.completeEvent ?? events.invokeEvent ?? 0)}
          >
            {client} {text}
          </button>
          <small>
            {isInConflict && <b>in conflict · </b>}
            {Math.round(invokedAt / 1000)}–
            {completedAt === null ? '?' : Math.round(completedAt / 1000)} ms
          </small>
          <span class="track">
            <span
              class={`bar ${outcome}`}
              style={{
                left: `${percentAt(invokedAt)}%`,
                right: `${100 - percentAt(completedAt ?? Infinity)}%`,
              }}
            />
          </span>
        </li>
      ))}
    </ol>
  );
}
