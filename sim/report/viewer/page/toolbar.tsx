/** The controls for the selected step, and the menu "more". */
import { isHelpOpen, isPlaying, speed, speeds } from './app-state.ts';
import { currentLink } from './address.ts';
import { isNarrating } from './lesson-state.ts';
import { copyMermaid } from './mermaid.ts';
import { copy } from './actions.ts';
import type { TracePane } from './pane.ts';
import { Filter, StepField, Until } from './queries.tsx';
import { isStoryShown, move } from './story-state.ts';
import { nextTheme, theme } from './theme.ts';

export function Steps({ pane }: { pane: TracePane }) {
  const unit = isStoryShown.value ? 'line' : 'event';
  return (
    <>
      <span class="joined">
        <button type="button" aria-label={`previous ${unit}`} onClick={() => move(-1)}>
          <Icon path="M15 4l2 2-6 6 6 6-2 2-8-8z" />
        </button>
        <button
          type="button"
          aria-label={isPlaying.value ? 'pause' : 'play'}
          onClick={() => (isPlaying.value = !isPlaying.value)}
        >
          <Icon path={isPlaying.value ? 'M6 5h4v14H6zM14 5h4v14h-4z' : 'M7 4l13 8-13 8z'} />
        </button>
        <button type="button" aria-label={`next ${unit}`} onClick={() => move(1)}>
          <Icon path="M9 4 7 6l6 6-6 6 2 2 8-8z" />
        </button>
      </span>
      {!isNarrating.value && <StepField pane={pane} />}
    </>
  );
}

export function More({ pane }: { pane: TracePane }) {
  return (
    <>
      <button type="button" id="more" popovertarget="menu">
        more
      </button>
      <div id="menu" popover="auto">
        {!isNarrating.value && <Filter pane={pane} />}
        {!isNarrating.value && <Until pane={pane} />}
        <label>
          <span>speed</span>
          <select
            aria-label="playback speed"
            value={speed.value}
            onChange={(event) => (speed.value = Number(event.currentTarget.value))}
          >
            {speeds.map((one) => (
              <option key={one} value={one}>
                {one}/s
              </option>
            ))}
          </select>
        </label>
        <button type="button" onClick={() => void copy(currentLink() ?? '', 'a link to this step')}>
          copy a link to this step
        </button>
        <button type="button" onClick={copyMermaid}>
          copy a Mermaid diagram
        </button>
        <button type="button" onClick={nextTheme}>
          colours: {theme.value}
        </button>
        <button type="button" onClick={() => (isHelpOpen.value = true)}>
          keys and symbols
        </button>
      </div>
    </>
  );
}

function Icon({ path }: { path: string }) {
  return (
    <svg viewBox="0 0 24 24" width="16" height="16" aria-hidden="true">
      <path d={path} fill="currentColor" />
    </svg>
  );
}

/** How many events are shown, and out of how many if some are hidden. */
export function countText(pane: TracePane): string {
  const { store, rowCount, scanned } = pane;
  const all = store.count - store.first;
  const read = scanned.value - store.first;
  if (read < all) return `reading … ${Math.round((100 * read) / all)} %`;
  if (pane.isSearching.value) return 'searching …';
  if (pane.filterProblems.value.length > 0) return '';
  const shown = rowCount.value;
  const number = (value: number) => value.toLocaleString('en');
  return shown === all ? `${number(all)} events` : `${number(shown)} of ${number(all)} events`;
}
