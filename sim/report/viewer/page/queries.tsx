/** The fields in which the reader types: the filter, `until`, and a step or a time. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { parseDuration } from '../../../support/values/index.ts';
import { lastUntil } from '../model/opening.ts';
import { queryHelp } from '../model/query/grammar.ts';
import { stops } from '../model/query/search.ts';
import { go, showNotice } from './app-state.ts';
import { typeFilter } from './filter-state.ts';
import { filterText, type TracePane } from './pane.ts';
import { inSlices } from './slices.ts';

interface Props {
  readonly pane: TracePane;
}

export function Filter({ pane }: Props): JSX.Element {
  const problems = pane.filterProblems.value;
  return (
    <>
      <label>
        <span>filter</span>
        <input
          id="filter"
          type="search"
          value={filterText.value}
          placeholder="node:n3 type:Append term>2"
          title={queryHelp}
          aria-invalid={problems.length > 0}
          onInput={(event) => typeFilter(event.currentTarget.value)}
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

/** The filter's field is in a menu, so the list says what hides its rows. */
export function FilterBanner({ pane }: Props): JSX.Element | null {
  if (filterText.value === '') return null;
  return (
    <p class="banner closable" id="active-filter">
      <span>
        filter: <code>{filterText.value}</code>{' '}
        <span class="bad">{pane.filterProblems.value.join('. ')}</span>
      </span>
      <button type="button" aria-label="clear the filter" onClick={() => typeFilter('')}>
        ✕
      </button>
    </p>
  );
}

const untilText = signal('');
let dropSearch: (() => void) | undefined;

function runUntil(pane: TracePane, text: string): void {
  dropSearch?.();
  showNotice('searching …');
  dropSearch = inSlices(stops(pane.fields, text), (found) => {
    if ('problems' in found) return showNotice(found.problems.join('\n'));
    const [first] = found;
    const { store } = pane;
    const isWhole = store.first === 0 && store.footer?.counters.events === store.count;
    const where = isWhole ? 'in this run' : `in steps ${store.first} to ${store.count - 1}`;
    if (first === undefined) return showNotice(`"${text}" does not become true ${where}`);
    const step = pane.step.value;
    const next = found.find((index) => index > step);
    const again = `"${text}" becomes true at step ${first}, but not after step ${step} ${where}`;
    showNotice(next === undefined ? again : '');
    go(next ?? first);
  });
}

export function Until({ pane }: Props): JSX.Element {
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        runUntil(pane, untilText.value);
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
          title={queryHelp}
          onInput={(event) => (untilText.value = event.currentTarget.value)}
        />
      </label>
    </form>
  );
}

export function StepField({ pane }: Props): JSX.Element {
  const goTo = (field: HTMLInputElement): void => {
    const text = field.value.replaceAll(' ', '');
    const us = parseDuration(text);
    const step = us === null ? /^-?\d+$/.exec(text)?.[0] : lastUntil(pane.store, us);
    showNotice(step === undefined ? `"${field.value}" is no step, and no time such as 1.5s` : '');
    if (step !== undefined) go(Number(step));
    field.value = String(pane.step.value);
  };
  return (
    <label class="quiet">
      step{' '}
      <input
        id="step"
        type="text"
        value={pane.step.value}
        title="a step, or a time such as 1.5s"
        style={{ width: `${String(pane.store.count).length + 6}ch` }}
        onChange={({ currentTarget }) => goTo(currentTarget)}
      />
    </label>
  );
}
