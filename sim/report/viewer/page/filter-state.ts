/** Keeps the rows of the open traces in line with the filter, and the cursor on one of them. */
import { batch, effect, signal, untracked } from '@preact/signals';
import { filter } from '../model/query/search.ts';
import { go, pane, panes } from './app-state.ts';
import { filterText } from './pane.ts';
import { inSlices } from './slices.ts';

effect(() => {
  const text = filterText.value;
  const searches = panes.value.flatMap((one) =>
    untracked(() => {
      if (text.trim() === '') one.filtered.value = null;
      if (!one.isSearching.value) return [];
      return inSlices(filter(one.fields, text), (found) => (one.filtered.value = { text, found }));
    }),
  );
  return () => searches.forEach((drop) => drop());
});

/** The step from which to look for the nearest row, once the filter has its answer. */
const origin = signal<number | null>(null);
/** The last such move. Half-typed filters must not carry the cursor away. */
let moved = { from: NaN, to: NaN };

export function typeFilter(text: string): void {
  const step = pane.value?.step.value ?? 0;
  batch(() => {
    filterText.value = text;
    if (text.trim() !== '') origin.value = step === moved.to ? moved.from : step;
    else moved = { from: NaN, to: NaN };
  });
}

effect(() => {
  const from = origin.value;
  const current = pane.value;
  if (from === null || current === null || current.isSearching.value) return;
  untracked(() => {
    const rows = current.rows.value;
    const to = rows?.find((index) => index >= from) ?? rows?.at(-1);
    origin.value = null;
    if (to === undefined) return;
    moved = { from, to };
    go(to);
  });
});
