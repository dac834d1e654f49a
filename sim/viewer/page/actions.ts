/** Jumps from event to event: along a node, along a message, to faults and violations. */
import { runUntil } from '../model/predicate.ts';
import { sentBy } from '../model/arrows.ts';
import { go, say, side } from './app-state.ts';

/** Goes to the previous (-1) or next (1) event of the same actor. */
export function sameActor(direction: -1 | 1): void {
  const own = side.value;
  if (own === null) return;
  const { columns, first, count } = own.store;
  const from = own.step.value;
  const actor = columns.actor[from] ?? 0;
  for (let i = from + direction; i >= first && i < count; i += direction) {
    if (columns.actor[i] === actor) return go(i);
  }
  say(`${own.nameOf(actor)} has no event ${direction < 0 ? 'before' : 'after'} this one`);
}

/** From an arrival to the event that sent it; from a sender to its first arrival. */
export function otherEnd(): void {
  const own = side.value;
  const event = own?.event ?? null;
  if (own === null || event === null) return;
  if (event.from !== undefined && event.cause !== undefined) return go(event.cause);
  const arrow = sentBy(own.store, own.effects.value, event.index).find(
    ({ toEvent }) => toEvent !== null,
  );
  if (arrow?.toEvent !== undefined && arrow.toEvent !== null) go(arrow.toEvent);
  else say('this event neither received nor sent a message that arrived');
}

export function toViolation(): void {
  const own = side.value;
  const violation = own?.store.violation ?? null;
  if (violation === null) say('no invariant is violated in this trace');
  else go(violation.event);
}

/** The next or previous event of the chain that leads to the violation. */
export function alongChain(direction: -1 | 1): void {
  const own = side.value;
  const chain = own?.why.value?.chain ?? [];
  if (own === null || chain.length === 0) return say('there is no violation to explain');
  const from = own.step.value;
  const next = direction > 0 ? chain.find((i) => i > from) : chain.findLast((i) => i < from);
  if (next === undefined) say('the chain of causes ends here');
  else go(next);
}

export function until(text: string): void {
  const own = side.value;
  if (own === null) return;
  const found = runUntil(own.store, own.states, own.step.value, text);
  if (typeof found === 'string') say(found);
  else if (found === null) say(`"${text}" does not become true after step ${own.step.value}`);
  else go(found);
}

/** Copies text to the clipboard. */
export async function copy(text: string, what: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    say(`copied: ${what}`);
  } catch {
    // A page from file:// may have no clipboard access. Show the text so that the user can copy it.
    say(`${what}: ${text}`);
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
  say(`saved ${name}`);
}
