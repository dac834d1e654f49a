/** The toolbar: title, playback controls and filter. */
import { signal } from '@preact/signals';
import { filterHelp, parseFilter } from '../model/filter.ts';
import { predicateHelp } from '../model/predicate.ts';
import { go, goRows, isHelpOpen, isPlaying, speed, speeds } from './app-state.ts';
import { isNarrating } from './lesson-state.ts';
import { copyMermaid } from './mermaid.ts';
import { copy, until } from './actions.ts';
import { filterText, type TracePane } from './pane.ts';
import { openStage } from './stage/playhead.ts';
import { nextTheme, theme } from './theme.ts';
import { Title } from './title.tsx';

const untilText = signal('');

export function Toolbar({ pane }: { pane: TracePane }) {
  const problems = parseFilter(filterText.value).problems;
  return (
    <header class="toolbar">
      <Title pane={pane} />
      <div class="controls" role="toolbar" aria-label="steps">
        <Steps />
        {!isNarrating.value && <Navigation pane={pane} isWrong={problems.length > 0} />}
        <Tools />
      </div>
      {problems.map((text) => (
        <p key={text} class="bad" role="alert">
          {text}
        </p>
      ))}
    </header>
  );
}

function Steps() {
  return (
    <>
      <span class="joined">
        <button type="button" aria-label="previous event" onClick={() => goRows(-1)}>
          <Icon path="M15 5 7 12l8 7z" />
        </button>
        <button
          type="button"
          class="primary"
          aria-label={isPlaying.value ? 'pause' : 'play'}
          onClick={() => (isPlaying.value = !isPlaying.value)}
        >
          <Icon path={isPlaying.value ? 'M6 5h4v14H6zM14 5h4v14h-4z' : 'M7 4l13 8-13 8z'} />
        </button>
        <button type="button" aria-label="next event" onClick={() => goRows(1)}>
          <Icon path="M9 5l8 7-8 7z" />
        </button>
      </span>
      <select
        aria-label="playback speed"
        title="playback speed"
        value={speed.value}
        onChange={(event) => (speed.value = Number(event.currentTarget.value))}
      >
        {speeds.map((one) => (
          <option key={one} value={one}>
            {one}/s
          </option>
        ))}
      </select>
    </>
  );
}

/** The inputs for step number, filter and "run until". */
function Navigation({ pane, isWrong }: { pane: TracePane; isWrong: boolean }) {
  return (
    <>
      <label>
        <span class="word">step </span>
        <input
          id="step"
          aria-label="step"
          type="number"
          value={pane.step.value}
          style={{ minWidth: `${String(pane.store.count).length + 5}ch` }}
          min={-1}
          max={pane.store.count - 1}
          onChange={(event) => go(event.currentTarget.valueAsNumber || 0)}
        />
      </label>
      <label class="grow">
        <span class="word">filter </span>
        <input
          id="filter"
          aria-label="filter"
          type="search"
          value={filterText.value}
          placeholder="node:n3 type:Append term>2 kind:drop -kind:disk"
          title={filterHelp}
          aria-invalid={isWrong}
          onInput={(event) => (filterText.value = event.currentTarget.value)}
        />
      </label>
      <span class="count" aria-live="polite">
        {countText(pane)}
      </span>
      <Until />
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
      </label>{' '}
      <button type="submit">go</button>
    </form>
  );
}

function Tools() {
  return (
    <span class="joined tools">
      <button type="button" id="stage" onClick={openStage}>
        stage
      </button>
      {!isNarrating.value && (
        <button type="button" onClick={() => void copy(location.href, 'a link to this step')}>
          link
        </button>
      )}
      {!isNarrating.value && (
        <button
          type="button"
          title="copy the rows around this step as a Mermaid diagram"
          onClick={copyMermaid}
        >
          mermaid
        </button>
      )}
      <button
        type="button"
        aria-label={`colours: ${theme.value}`}
        title={`colours: ${theme.value}`}
        onClick={nextTheme}
      >
        ◐
      </button>
      <button
        type="button"
        aria-expanded={isHelpOpen.value}
        onClick={() => (isHelpOpen.value = !isHelpOpen.value)}
      >
        ? keys
      </button>
    </span>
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
function countText({ store, rowCount, scanned }: TracePane): string {
  const all = store.count - store.first;
  const read = scanned.value - store.first;
  if (read < all) return `reading … ${Math.round((100 * read) / all)} %`;
  const shown = rowCount.value;
  const number = (value: number) => value.toLocaleString('en');
  return shown === all ? `${number(all)} events` : `${number(shown)} of ${number(all)} events`;
}
