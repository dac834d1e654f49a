/** The page's state: one or two traces, the selection, and the actions that change them. */
import { batch, computed, effect, signal, untracked, type Signal } from '@preact/signals';
import { align, follow, type Alignment } from '../model/align.ts';
import type { PlayedLesson } from '../model/lesson.ts';
import { formatHash, parseHash } from '../model/permalink.ts';
import type { PageSource, PageTrace } from '../model/source.ts';
import { openStore } from '../model/store.ts';
import { filterText, Side, slice } from './side.ts';
import { reducedMotion } from './theme.ts';

export const tabs = ['step', 'state', 'why', 'pending', 'clients', 'fork', 'scenario'] as const;
export type Tab = (typeof tabs)[number];

export const sides: Signal<readonly Side[]> = signal([]);
/** The index of the trace that the keys and the inspector apply to. */
export const active = signal(0);
export const tab = signal<Tab>('step');
/** The node that the inspector shows; empty to follow the current event. */
export const node = signal('');
export const isHelpOpen = signal(false);
export const problem: Signal<string | null> = signal(null);
/** A status message, shown briefly and announced to screen readers. */
export const notice = signal('');
export const isPlaying = signal(false);
/** Playback speeds in events per second. */
export const speeds = [1, 2, 5, 20] as const;
export const speed: Signal<number> = signal(reducedMotion.matches ? 1 : 2);
export const lesson: Signal<PlayedLesson | null> = signal(null);
export const source: Signal<PageSource> = signal({ traces: [] });
/** In pixels. Zooming changes it. */
export const rowHeight = signal(24);

export const side = computed((): Side | null => sides.value[active.value] ?? null);

const alignment = computed((): Alignment | null => {
  const [left, right] = sides.value;
  if (left === undefined || right === undefined) return null;
  if (!left.isRead.value || !right.isRead.value) return null;
  return align(left.store, right.store);
});

/** The first event in which two traces differ; null: there is one trace, or they do not. */
export const divergence = computed(() => {
  const found = alignment.value;
  const [left, right] = sides.value;
  if (found === null || left === undefined || right === undefined) return null;
  const isSame = found.divergence >= Math.max(left.store.count, right.store.count);
  return isSame ? null : found.divergence;
});

/** Opens a trace, or shows an error if it cannot be read. */
export function openSide(name: string, bytes: Uint8Array, known?: PageTrace): Side | null {
  const { store, problem: sentence } = openStore(bytes, known?.isChecked);
  if (store !== null) {
    const opened = new Side(name, store, known?.problem ?? sentence);
    continueScan(opened);
    return opened;
  }
  problem.value = `${name}: ${sentence ?? 'it is empty'}`;
  return null;
}

/** Scans the rest of a long trace in time slices, so that the page stays responsive. */
function continueScan(opened: Side, lastRedraw = 0): void {
  const now = performance.now();
  const isDone = opened.store.scan(() => performance.now() > now + 24);
  // Redrawing after every slice would take longer than the scan.
  const isTime = isDone || now - lastRedraw > 300;
  if (isTime) opened.scanned.value = opened.store.scanned;
  if (!isDone) setTimeout(() => continueScan(opened, isTime ? now : lastRedraw), 0);
}

/** Shows these traces and activates the one at index `shown`. */
export function show(list: readonly Side[], shown = 0): void {
  batch(() => {
    sides.value = list;
    active.value = Math.min(shown, list.length - 1);
  });
}

/** Shows a second trace beside the first, and activates it. */
export function showBeside(second: Side): void {
  const [first] = sides.value;
  if (first !== undefined) show([first, second], 1);
}

/** Marks the events that only one of two traces has. */
effect(() => {
  const found = alignment.value;
  const [left, right] = sides.value;
  if (left === undefined) return;
  if (found === null || right === undefined) {
    left.alone.value = null;
    return;
  }
  left.alone.value = (index) => (found.toRight[index] ?? -1) < 0;
  right.alone.value = (index) => (found.toLeft[index] ?? -1) < 0;
});

/** Synchronises the cursors as soon as two runs are aligned. */
effect(() => {
  if (alignment.value !== null) untracked(() => go(side.value?.step.value ?? 0));
});

/** Moves the cursor of the active trace; the other one follows to the same event. */
export function go(index: number): void {
  const own = side.value;
  if (own === null) return;
  batch(() => {
    own.go(index);
    const found = alignment.value;
    const other = sides.value[1 - active.value];
    if (found === null || other === undefined) return;
    const map = active.value === 0 ? found.toRight : found.toLeft;
    other.go(follow(map, own.step.value));
  });
}

/** Moves the cursor by a number of visible rows. */
export function goRows(rows: number): void {
  const own = side.value;
  if (own === null) return;
  // In a lesson, the cursor may move one row past the horizon.
  const last = own.rowCount.value - (own.isCovered.value ? 0 : 1);
  if (last < 0) return;
  const row = own.rowOf(own.step.value);
  const isBetween = row >= 0 && own.eventOf(row) !== own.step.value;
  const target = isBetween && rows < 0 ? row + rows + 1 : row + rows;
  // One step before the first event shows the beginning.
  if (row <= 0 && rows === -1 && own.rows.value === null) return go(own.store.first - 1);
  go(own.eventOf(Math.max(0, Math.min(last, target))));
}

export function say(text: string): void {
  notice.value = text;
}

/** Restores the view from the URL fragment. */
export function readAddress(): void {
  const place = parseHash(location.hash);
  batch(() => {
    if (place.filter !== undefined) filterText.value = place.filter;
    if (place.slice !== undefined) slice.value = place.slice;
    if (place.node !== undefined) node.value = place.node;
    const named = tabs.find((one) => one === place.tab);
    if (named !== undefined) tab.value = named;
    if (place.step !== undefined) go(place.step);
  });
}

/** Debounces URL updates: they take milliseconds, and browsers rate-limit them. */
const ADDRESS_PAUSE = 200;

/** Keeps the URL up to date, so that it is a link to the current view. */
export function writeAddress(): void {
  let timer = 0;
  effect(() => {
    const step = sides.value[0]?.step.value;
    if (step === undefined) return;
    const place = {
      step,
      node: node.value,
      slice: slice.value,
      filter: filterText.value,
      tab: tab.value === 'step' ? '' : tab.value,
    };
    clearTimeout(timer);
    timer = setTimeout(() => history.replaceState(null, '', formatHash(place)), ADDRESS_PAUSE);
  });
}
