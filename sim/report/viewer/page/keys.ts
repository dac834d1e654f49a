/** The keyboard shortcuts, with the descriptions that the help dialog shows. */
import { active, go, isHelpOpen, isPlaying, node, rowHeight } from './app-state.ts';
import { showNotice, pane, panes, tab } from './app-state.ts';
import { alongChain, otherEnd, sameActor, toViolation } from './actions.ts';
import { isForField } from './field-keys.ts';
import { typeFilter } from './filter-state.ts';
import { filterText, unrelatedEvents } from './pane.ts';
import { isStageOpen, openStage } from './stage/playhead.ts';
import { move } from './story-state.ts';

interface Key {
  readonly keys: readonly string[];
  readonly what: string;
  run(): void;
}

export const keys: readonly Key[] = [
  { keys: ['j', 'ArrowDown'], what: 'next line or event', run: () => move(1) },
  { keys: ['k', 'ArrowUp'], what: 'previous line or event', run: () => move(-1) },
  { keys: ['PageDown'], what: 'next page', run: () => move(20) },
  { keys: ['PageUp'], what: 'previous page', run: () => move(-20) },
  { keys: ['Home'], what: 'first line or event', run: () => move(-1e9) },
  { keys: ['End'], what: 'last line or event', run: () => move(1e9) },
  { keys: ['['], what: 'previous event of this node', run: () => sameActor(-1) },
  { keys: [']'], what: 'next event of this node', run: () => sameActor(1) },
  { keys: ['s'], what: 'jump between the send and the delivery of a message', run: otherEnd },
  { keys: ['v'], what: 'go to the violation', run: toViolation },
  { keys: ['n'], what: 'next event that led to the violation', run: () => alongChain(1) },
  { keys: ['N'], what: 'previous event that led to the violation', run: () => alongChain(-1) },
  { keys: ['w'], what: 'causes of the violation: off, highlight, show only', run: cycleSlice },
  { keys: ['/'], what: 'filter', run: () => focusOn('filter') },
  { keys: ['g'], what: 'go to a step, or to a time such as 1.5s', run: () => focusOn('step') },
  { keys: ['u'], what: 'run until', run: () => focusOn('until') },
  { keys: ['f'], what: 'fork from here', run: () => openTab('fork') },
  { keys: ['r'], what: 'animate the cluster', run: openStage },
  { keys: ['i'], what: 'what this event did', run: () => openTab('step') },
  { keys: ['t'], what: 'state of the node', run: () => openTab('state') },
  { keys: ['c'], what: 'switch to the other trace', run: otherTrace },
  { keys: ['p', ' '], what: 'play, pause', run: () => void (isPlaying.value = !isPlaying.value) },
  { keys: ['+'], what: 'taller rows', run: () => zoom(4) },
  { keys: ['-'], what: 'shorter rows', run: () => zoom(-4) },
  { keys: ['?'], what: 'this help', run: () => void (isHelpOpen.value = !isHelpOpen.value) },
  { keys: ['Escape'], what: 'close, clear the filter', run: escape },
];

const table = new Map(keys.flatMap((entry) => entry.keys.map((key) => [key, entry] as const)));

/** Handles keys anywhere on the page, except in text fields. */
export function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  // The stage has keys of its own.
  if (pane.value === null || isStageOpen.value || event.defaultPrevented) return;
  const target = event.target as HTMLElement | null;
  if (isForField(event)) {
    if (event.key === 'Escape') {
      if (target?.id === 'filter') typeFilter('');
      target?.blur();
      focusOn('rows');
    }
    return;
  }
  // The browser closes an open menu.
  if (event.key === 'Escape' && document.querySelector(':popover-open') !== null) return;
  // Space activates a button, and arrow keys move a slider: leave those to the browser.
  if (event.key === ' ' && target?.matches('button, summary, input, a') === true) return;
  const isArrow = event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End';
  const ownsArrows = target?.matches('[role=tab], input[type=range], input[type=radio]') === true;
  if (isArrow && ownsArrows) return;
  const found = table.get(event.key);
  if (found === undefined) return;
  event.preventDefault();
  found.run();
}

function focusOn(id: string): void {
  const suffix = id === 'rows' ? `-${active.value}` : '';
  const element = document.getElementById(`${id}${suffix}`);
  element?.closest<HTMLElement>('[popover]')?.showPopover();
  element?.focus();
  if (element instanceof HTMLInputElement) element.select();
}

function openTab(name: typeof tab.value): void {
  tab.value = name;
  document.getElementById(`tab-${name}`)?.focus();
}

function cycleSlice(): void {
  if ((pane.value?.why.value ?? null) === null)
    return showNotice('there is no violation to explain');
  unrelatedEvents.value = unrelatedEvents.value === 2 ? 0 : unrelatedEvents.value === 1 ? 2 : 1;
  showNotice(
    [
      'all events',
      'events that did not lead to the violation are dimmed',
      'only the causes of the violation',
    ][unrelatedEvents.value] ?? '',
  );
}

function otherTrace(): void {
  if (panes.value.length < 2)
    return showNotice('there is only one trace: fork it, or open a second one');
  active.value = 1 - active.value;
  focusOn('rows');
}

function zoom(by: number): void {
  rowHeight.value = Math.max(16, Math.min(40, rowHeight.value + by));
}

function escape(): void {
  if (isHelpOpen.value) isHelpOpen.value = false;
  else if (filterText.value !== '') typeFilter('');
  else node.value = '';
  isPlaying.value = false;
  go(pane.value?.step.value ?? 0);
}
