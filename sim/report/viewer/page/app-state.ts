/** The page's state: one or two traces, the selection, and the actions that change them. */
import { batch, computed, effect, signal, untracked, type Signal } from '@preact/signals';
import { align, follow, type Alignment } from '../model/align.ts';
import type { PlayedLesson } from '../model/lesson.ts';
import type { PageSource, PageTrace } from '../model/source.ts';
import { openStore } from '../model/store.ts';
import { TracePane } from './pane.ts';
import { reducedMotion } from './theme.ts';

export const tabs = ['step', 'state', 'why', 'pending', 'clients', 'fork', 'scenario'] as const;
export type Tab = (typeof tabs)[number];

/** The open traces: one, or two side by side for a comparison. */
export const panes: Signal<readonly TracePane[]> = signal([]);
/** The index of the pane that the keyboard shortcuts and the inspector apply to. */
export const active = signal(0);
/** The open tab of the inspector. */
export const tab = signal<Tab | null>(null);
/** The node that the inspector shows; empty to follow the current event. */
export const node = signal('');
export const isHelpOpen = signal(false);
/** The error to show if a trace could not be opened. */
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

/** The active pane, or null if no trace is open. */
export const pane = computed((): TracePane | null => panes.value[active.value] ?? null);

const alignment = computed((): Alignment | null => {
  const [left, right] = panes.value;
  if (left === undefined || right === undefined) return null;
  if (!left.isScanned.value || !right.isScanned.value) return null;
  return align(left.store, right.store);
});

/**
 * The index of the first event in which the two traces differ. Null if only one trace is open, or
 * if the traces are identical.
 */
export const divergence = computed(() => {
  const found = alignment.value;
  const [left, right] = panes.value;
  if (found === null || left === undefined || right === undefined) return null;
  const isSame = found.divergence >= Math.max(left.store.count, right.store.count);
  return isSame ? null : found.divergence;
});

/**
 * Opens a trace, or shows an error if it cannot be read. `metadata` is given for the traces that
 * came with the page.
 */
export function openPane(name: string, bytes: Uint8Array, metadata?: PageTrace): TracePane | null {
  const { store, problem: readError } = openStore(bytes, metadata?.isChecked);
  if (store !== null) {
    const opened = new TracePane(name, store, metadata?.problem ?? readError);
    continueScan(opened);
    return opened;
  }
  problem.value = `${name}: ${readError ?? 'it is empty'}`;
  return null;
}

/** Scans the rest of a long trace in time slices, so that the page stays responsive. */
function continueScan(opened: TracePane, lastRedraw = 0): void {
  const now = performance.now();
  const isDone = opened.store.scan(() => performance.now() > now + 24);
  // Redrawing after every slice would take longer than the scan.
  const isTime = isDone || now - lastRedraw > 300;
  if (isTime) opened.scanned.value = opened.store.scanned;
  if (!isDone) setTimeout(() => continueScan(opened, isTime ? now : lastRedraw), 0);
}

/** Shows these traces and activates the one at index `shown`. */
export function show(list: readonly TracePane[], shown = 0): void {
  batch(() => {
    panes.value = list;
    active.value = Math.max(0, Math.min(shown, list.length - 1));
  });
}

/** Shows a second trace beside the first, and activates it. */
export function showBeside(second: TracePane): void {
  const [first] = panes.value;
  if (first !== undefined) show([first, second], 1);
}

/** Marks the events that only one of two traces has. */
effect(() => {
  const found = alignment.value;
  const [left, right] = panes.value;
  if (left === undefined) return;
  if (found === null || right === undefined) {
    left.isOnlyHere.value = null;
    return;
  }
  left.isOnlyHere.value = (index) => (found.toRight[index] ?? -1) < 0;
  right.isOnlyHere.value = (index) => (found.toLeft[index] ?? -1) < 0;
});

/** Synchronises the cursors as soon as two runs are aligned. */
effect(() => {
  if (alignment.value !== null) untracked(() => go(pane.value?.step.value ?? 0));
});

/** Moves the cursor of the active trace; the other one follows to the same event. */
export function go(index: number): void {
  const current = pane.value;
  if (current === null) return;
  batch(() => {
    current.go(index);
    const found = alignment.value;
    const other = panes.value[1 - active.value];
    if (found === null || other === undefined) return;
    const map = active.value === 0 ? found.toRight : found.toLeft;
    other.go(follow(map, current.step.value));
  });
}

/** Moves the cursor by a number of visible rows. */
export function goRows(rows: number): void {
  const current = pane.value;
  if (current === null) return;
  // A lesson hides the events after its horizon. The cursor may move onto the first hidden row,
  // which reveals it.
  const last = current.rowCount.value - (current.hasHiddenEvents.value ? 0 : 1);
  if (last < 0) return;
  const row = current.rowOf(current.step.value);
  const isBetween = row >= 0 && current.eventOf(row) !== current.step.value;
  const target = isBetween && rows < 0 ? row + rows + 1 : row + rows;
  // Moving up from the first row shows the initial state, before any event.
  if (row <= 0 && rows === -1 && current.rows.value === null) return go(current.store.first - 1);
  go(current.eventOf(Math.max(0, Math.min(last, target))));
}

export function showNotice(text: string): void {
  notice.value = text;
}
