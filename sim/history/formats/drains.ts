/** Expands a queue's `drain` into one dequeue per element, plus one that finds nothing. */
import { toJson } from '../index.ts';
import type { LogEvent } from './pairing.ts';
import type { Problem } from './problem.ts';
import { elementsOf } from './values.ts';

/**
 * The dequeues are sequential if nothing else happens during the drain and it returns a list.
 * Otherwise their order is unknown, so they overlap. An unfinished drain may have taken any
 * element.
 */
export function withoutDrains(events: readonly LogEvent[], problems: Problem[]): LogEvent[] {
  if (events.every(({ f }) => f !== 'drain')) return [...events];
  const completions = new Map<number, LogEvent>();
  const open = new Map<string | null, number>();
  for (const [place, event] of events.entries()) {
    const from = open.get(event.process);
    open.delete(event.process);
    if (event.type === 'invoke') open.set(event.process, place);
    else if (from !== undefined) completions.set(from, event);
  }
  const began = new Set(completions.values());
  const enqueued = events.filter(({ f, type }) => f === 'enqueue' && type === 'invoke').length;
  const later = new Map<LogEvent, readonly LogEvent[]>();
  return events.flatMap((event, place): readonly LogEvent[] => {
    if (event.f !== 'drain') return [event];
    const isBegun = event.type === 'invoke';
    const end = isBegun ? completions.get(place) : event;
    if (!isBegun && began.has(event)) return later.get(event) ?? [];
    if (end?.type === 'fail') return [];
    const isAlone = end?.type === 'ok' && events[place + 1] === end && Array.isArray(end.value);
    const step = (type: LogEvent['type'], index: number, value: LogEvent['value']): LogEvent => ({
      ...(end ?? event),
      ...(type === 'invoke' && { position: event.position }),
      process: isAlone ? event.process : `${event.process ?? 'nil'} drain ${index}`,
      type,
      f: 'dequeue',
      value,
    });
    if (end?.type !== 'ok') {
      return Array.from({ length: enqueued }, (_, index) => step('invoke', index, null));
    }
    const elements = elementsOf(end.value ?? null);
    if (elements === null) {
      const found = toJson(end.value ?? null);
      problems.push({
        line: end.line,
        message: `drain: expected a list of elements, not ${found}`,
      });
      return [];
    }
    const taken = [...elements, null];
    const ended = taken.map((element, index) => step('ok', index, element));
    if (!isBegun) return ended;
    const begun = taken.map((_, index) => step('invoke', index, null));
    if (isAlone) return begun.flatMap((each, index) => [each, ended[index] ?? each]);
    later.set(end, ended);
    return begun;
  });
}
