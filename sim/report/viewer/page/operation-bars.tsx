/** A history's violation: a bar for each operation on its keys, from its start to its end. */
import type { StoryOperation } from '../../../trace/index.ts';
import { go } from './app-state.ts';

export function OperationBars({ operations }: { operations: readonly StoryOperation[] }) {
  const rows = operations.toSorted((a, b) => Number(b.isInConflict) - Number(a.isInConflict));
  // Only the order decides a violation, and on a scale of time most bars would be dots.
  const all = operations.flatMap(({ start, end }) => [start.at, end?.at ?? Infinity]);
  const times = [...new Set(all)].toSorted((a, b) => a - b);
  const percentAt = (at: number) => (100 * times.indexOf(at)) / Math.max(1, times.length - 1);
  return (
    <ol class="history operations" aria-label="operations">
      {rows.map(({ client, request, result, outcome, start, end, isInConflict }, i) => (
        <li key={i} class={isInConflict ? 'in-conflict' : ''}>
          <button type="button" class="link" onClick={() => go((end ?? start).event)}>
            {client} {request}: {result}
          </button>
          <small>
            {isInConflict && <b>in conflict · </b>}
            {Math.round(start.at / 1000)}–{end === null ? '?' : Math.round(end.at / 1000)} ms
          </small>
          <span class="track">
            <span
              class={`bar ${outcome}`}
              style={{
                left: `${percentAt(start.at)}%`,
                right: `${100 - percentAt(end?.at ?? Infinity)}%`,
              }}
            />
          </span>
        </li>
      ))}
    </ol>
  );
}
