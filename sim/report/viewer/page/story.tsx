/** The story that the terminal prints. Each line links to its event. */
import { signal } from '@preact/signals';
import type { StoryLine } from '../model/source.ts';
import type { Store } from '../model/store.ts';
import { go, panes } from './app-state.ts';
import type { TracePane } from './pane.ts';

/** Includes the run that it describes, because it does not apply to a fork. */
export const story = signal<{ pane: TracePane; lines: readonly StoryLine[] } | null>(null);

export function Story({ pane }: { pane: TracePane }) {
  if (story.value?.pane !== pane || panes.value.length > 1) return null;
  const { store } = pane;
  const { lines } = story.value;
  void pane.scanned.value;
  const hasLanes = store.summary.sql.rows.length > 0;
  const since = store.first === 0 ? 0 : store.event(store.first).at;
  return (
    <details class="banner story" open={!hasLanes || lines[0]?.isWarning === true}>
      <summary>What happened</summary>
      <ol>
        {lines.map(({ at, event, text, details, place, mark }, i) => (
          <li key={i}>
            <span class="quiet">{Math.round(at / 1000)} ms</span>
            <div>
              <button
                type="button"
                class="link"
                disabled={at < since}
                onClick={() => go(event ?? lastUntil(store, at))}
              >
                {mark === undefined ? text : `▶ ${text}`}
              </button>
              {place !== undefined && <span class="quiet"> {place}</span>}
              {details.length > 0 && <p class="quiet">{details.join('\n')}</p>}
            </div>
          </li>
        ))}
      </ol>
    </details>
  );
}

/**
 * The last event at or before a time. Uses bisection, because a long trace may not have been
 * scanned yet.
 */
function lastUntil(store: Store, at: number): number {
  let [low, high] = [store.first, store.count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (store.event(middle).at <= at) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
