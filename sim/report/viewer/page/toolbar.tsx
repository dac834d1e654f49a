/** The controls for the selected step, and the menu "more". */
import { signal } from '@preact/signals';
import { filterHelp, parseFilter } from '../model/filter.ts';
import { predicateHelp } from '../model/predicate.ts';
import { go, isHelpOpen, isPlaying, speed, speeds } from './app-state.ts';
import { currentLink } from './address.ts';
import { isNarrating } from './lesson-state.ts';
import { copyMermaid } from './mermaid.ts';
import { copy, until } from './actions.ts';
import { filterText, type TracePane } from './pane.ts';
import { isStoryShown, move } from './story-state.ts';
import { nextTheme, theme } from './theme.ts';

const untilText = signal('');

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
      {!isNarrating.value && (
        <label class="quiet">
          step{' '}
          <input
            id="step"
            type="number"
            value={pane.step.value}
            style={{ width: `${String(pane.store.count).length + 6}ch` }}
            min={-1}
            max={pane.store.count - 1}
            onChange={(event) => go(event.currentTarget.valueAsNumber || 0)}
          />
        </label>
      )}
    </>
  );
}

export function More() {
  return (
    <>
      <button type="button" id="more" popovertarget="menu">
        more
      </button>
      <div id="menu" popover="auto">
        {!isNarrating.value && <Filter />}
        {!isNarrating.value && <Until />}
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

function Filter() {
  const { problems } = parseFilter(filterText.value);
  return (
    <>
      <label>
        <span>filter</span>
        <input
          id="filter"
          type="search"
          value={filterText.value}
          placeholder="node:n3 type:Append term>2"
          title={filterHelp}
          aria-invalid={problems.length > 0}
          onInput={(event) => (filterText.value = event.currentTarget.value)}
        />
      </label>
      {problems.map((text) => (
        <p key={text} class="bad" role="alert">
          {text}
        </p>
      ))}
    </>
  );
}

function Until() {
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        until(untilText.value);
      }}
    >
      <label>
        <span>until </span>
        <input
          id="until"
          aria-label="run until"
          type="text"
          value={untilText.value}
          placeholder="n3.role = leader"
          title={predicateHelp}
          onInput={(event) => (untilText.value = event.currentTarget.value)}
        />
      </label>
    </form>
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
export function countText({ store, rowCount, scanned }: TracePane): string {
  const all = store.count - store.first;
  const read = scanned.value - store.first;
  if (read < all) return `reading … ${Math.round((100 * read) / all)} %`;
  const shown = rowCount.value;
  const number = (value: number) => value.toLocaleString('en');
  return shown === all ? `${number(all)} events` : `${number(shown)} of ${number(all)} events`;
}
