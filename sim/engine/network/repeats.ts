/** Compares and names the events of a storm. */
import { EventKind, kindNames, payloadType, type PendingEvent } from '../event.ts';
import { hashPlain } from '../hash.ts';
import type { AnyMessage } from '../protocol.ts';
import type { World } from '../world-interface.ts';

/** A longer description may have been shortened, so it does not identify its message. */
const WHOLE_TEXT = 60;
const MOST_NAMED = 5;

const describe = ({ protocol }: World, { kind, payload }: PendingEvent): string | undefined =>
  kind === EventKind.message ? protocol.describe?.(payload as AnyMessage) : undefined;

export function areErrors(messages: readonly PendingEvent[]): boolean {
  return (
    messages.length > 0 && messages.every(({ payload }) => /^error$/i.test(payloadType(payload)))
  );
}

/**
 * Whether the messages occur eight times on average. A protocol's descriptions are compared if it
 * has them, because they leave out message ids and offsets.
 */
export function areRepeats(
  world: World,
  messages: readonly PendingEvent[],
  isPerLink: boolean,
): boolean {
  const distinct = new Set<string>();
  for (const event of messages) {
    const text = describe(world, event);
    // The same request may come over a new connection each time.
    const plain = isPerLink ? { ...(event.payload as object), stream: null } : event.payload;
    const content = text !== undefined && text.length < WHOLE_TEXT ? text : hashPlain(0, plain);
    const link = isPerLink ? `${event.from} ${event.actor}` : '';
    distinct.add(`${link} ${payloadType(event.payload)} ${content}`);
    if (8 * distinct.size > messages.length) return false;
  }
  return messages.length > 0;
}

/** The most frequent kinds, each with an example: `50 % error, such as n0 → n1 code=10`. */
export function repeatedIn(world: World, events: readonly PendingEvent[]): string[] {
  const kinds = new Map<string, { count: number; readonly example: PendingEvent }>();
  for (const event of events) {
    const name = nameOf(event);
    const known = kinds.get(name) ?? { count: 0, example: event };
    known.count++;
    kinds.set(name, known);
  }
  const actors = [...world.actorIndex.keys()];
  const sorted = [...kinds].toSorted(([, a], [, b]) => b.count - a.count);
  return sorted.slice(0, MOST_NAMED).map(([name, { count, example }]) => {
    const { from, actor } = example;
    const place = from < 0 ? `at ${actors[actor]}` : `${actors[from]} → ${actors[actor]}`;
    const share = Math.round((100 * count) / events.length) || '<1';
    const text = describe(world, example)?.slice(0, 120) ?? '';
    return `${share} % ${name}, such as ${place} ${text}`.trimEnd();
  });
}

function nameOf({ kind, name, payload }: PendingEvent): string {
  if (kind === EventKind.message) return payloadType(payload);
  return `${kindNames[kind]} ${name}`.trimEnd();
}
