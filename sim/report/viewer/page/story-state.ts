/** Whether the story is shown, which of its lines is selected, and moves from line to line. */
import { batch, computed, signal } from '@preact/signals';
import { openingLine, stepOfLine } from '../model/opening.ts';
import type { StoryLine } from '../model/source.ts';
import { storyRows, type StoryRow } from '../model/story-rows.ts';
import { go, goRows, panes } from './app-state.ts';
import { filterText, unrelatedEvents, type TracePane } from './pane.ts';
import { isStageOpen } from './stage/playhead.ts';

/** Includes the run that it describes, because it does not apply to a fork. */
export const story = signal<{ pane: TracePane; lines: readonly StoryLine[] } | null>(null);

export const linesOf = (pane: TracePane): readonly StoryLine[] | null =>
  story.value?.pane === pane ? story.value.lines : null;

export const rows = computed((): StoryRow[] => storyRows(story.value?.lines ?? []));

const chosenList = signal('story');

export function chooseList(name: string): void {
  chosenList.value = name;
  if (name !== 'story') return;
  filterText.value = '';
  unrelatedEvents.value = 0;
}

export const hasStory = computed((): boolean => panes.value.every(linesOf));

/** Only the list of events can show a filter or a second run. */
export const isStoryShown = computed((): boolean => {
  const isFiltered = filterText.value !== '' || unrelatedEvents.value > 0;
  return hasStory.value && chosenList.value === 'story' && !isFiltered && !isStageOpen.value;
});

/** Several lines can have one step, so the step does not say which was selected. */
const selected = signal<{ row: StoryRow; step: number } | null>(null);

export const currentRow = computed((): StoryRow | undefined => {
  const step = story.value?.pane.step.value ?? -1;
  const last = selected.value;
  if (last?.step === step && rows.value.includes(last.row)) return last.row;
  const ofStep = rows.value.filter(({ event, events }) => event === step || events?.includes(step));
  // A note follows the line of its step, and only that line expands to the events.
  return ofStep.findLast(({ events }) => events?.includes(step)) ?? ofStep.at(-1);
});

/** Whether the page has the events of this line. It may hold only the end of a run. */
export function isHeld({ store }: TracePane, { at }: StoryRow): boolean {
  return store.first === 0 || at >= store.event(store.first).at;
}

export function selectRow(pane: TracePane, row: StoryRow | undefined): void {
  if (row === undefined) return;
  batch(() => {
    go(stepOfLine(pane.store, row));
    selected.value = { row, step: pane.step.value };
  });
}

export function selectOpeningRow(pane: TracePane): void {
  const held = rows.value.filter((row) => isHeld(pane, row));
  selectRow(pane, openingLine(pane, held, /\.witness(?:-\d+)?\.msgpack$/.test(pane.name)));
}

/** Whether the reader has moved through the story by a key or a button. */
export const hasMoved = signal(false);

/** Moves the cursor by rows of the list that is shown: lines of the story, or events. */
export function move(by: number): void {
  if (story.value === null || !isStoryShown.value) return goRows(by);
  const { pane } = story.value;
  const held = rows.value.filter((row) => isHeld(pane, row));
  const own = held.findIndex((row) => row === currentRow.value);
  const before = held.findLastIndex((row) => stepOfLine(pane.store, row) < pane.step.value);
  // Between two lines, one move reaches either of them.
  const from = own >= 0 ? own : before + Number(by < 0);
  selectRow(pane, held[Math.max(0, Math.min(held.length - 1, from + by))]);
  hasMoved.value = true;
}
