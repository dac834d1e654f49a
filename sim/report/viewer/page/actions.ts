/** Jumps from event to event: along a node, along a message, to faults and violations. */
import { sentBy } from '../model/arrows.ts';
import { go, showNotice, pane } from './app-state.ts';

/** Goes to the previous (-1) or next (1) event of the same actor. */
export function sameActor(direction: -1 | 1): void {
  const current = pane.value;
  if (current === null) return;
  const { columns, first, count } = current.store;
  const from = current.step.value;
  const actor = columns.actor[from] ?? 0;
  for (let i = from + direction; i >= first && i < count; i += direction) {
    if (columns.actor[i] === actor) return go(i);
  }
  showNotice(
    `${current.nameOf(actor)} has no event ${direction < 0 ? 'before' : 'after'} this one`,
  );
}

/** From an arrival to the event that sent it; from a sender to its first arrival. */
export function otherEnd(): void {
  const current = pane.value;
  const event = current?.event ?? null;
  if (current === null || event === null) return;
  if (event.from !== undefined && event.cause !== undefined) return go(event.cause);
  const arrow = sentBy(current.store, current.effects.value, event.index).find(
    ({ toEvent }) => toEvent !== null,
  );
  if (arrow?.toEvent !== undefined && arrow.toEvent !== null) go(arrow.toEvent);
  else showNotice('this event neither received nor sent a message that arrived');
}

export function toViolation(): void {
  const current = pane.value;
  const violation = current?.store.violation ?? null;
  if (violation === null) showNotice('no invariant is violated in this trace');
  else go(violation.event);
}

/** The next or previous event of the chain that leads to the violation. */
export function alongChain(direction: -1 | 1): void {
  const current = pane.value;
  const chain = current?.why.value?.chain ?? [];
  if (current === null || chain.length === 0) return showNotice('there is no violation to explain');
  const from = current.step.value;
  const next = direction > 0 ? chain.find((i) => i > from) : chain.findLast((i) => i < from);
  if (next === undefined) showNotice('the chain of causes ends here');
  else go(next);
}

/** Scrolls a list to its current row. On a phone it is whole, and the page must not move. */
export function revealCurrent(list: HTMLElement | null): void {
  if (list === null || list.scrollHeight <= list.clientHeight) return;
  list.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' });
}

/** Copies text to the clipboard. */
export async function copy(text: string, what: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    showNotice(`copied: ${what}`);
  } catch {
    // A page from file:// may have no clipboard access. Show the text so that the user can copy it.
    showNotice(`${what}: ${text}`);
  }
}

/** Downloads a file. */
export function save(name: string, content: Uint8Array | string): void {
  const type = typeof content === 'string' ? 'text/yaml' : 'application/octet-stream';
  const url = URL.createObjectURL(new Blob([content as BlobPart], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
  showNotice(`saved ${name}`);
}
