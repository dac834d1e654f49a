/** A trace for ShiViz (Beschastnikh et al., CACM 2016): events of hosts with vector clocks. */
import { explain } from '../explain.ts';
import { nameOf, type Trace, type TraceEvent } from '../format.ts';
import { resolvedLabel } from './line.ts';

/** ShiViz draws no more than some thousands. */
export const shivizEvents = 2000;

/** How ShiViz is to read the lines, and that there is one execution; both stand in front. */
const FORMAT = '(?<host>\\S+) (?<clock>\\{.*\\})\\n(?<event>.*)';

/**
 * Two lines for each event: host and vector clock (Mattern 1989), then what happened. Of more than
 * 2,000 events those that led to the violation, of those the last.
 */
export function traceShiviz(trace: Trace): string {
  const { header } = trace;
  const clocks = new Map<number, ReadonlyMap<string, number>>();
  const lastOf = new Map<string, number>();
  const lines = chosen(trace).flatMap((event) => {
    const host = event.actor < 0 ? 'faults' : nameOf(header, event.actor);
    const clock = new Map<string, number>();
    for (const before of [event.previous, event.cause]) {
      for (const [other, time] of clocks.get(before ?? -1) ?? []) {
        clock.set(other, Math.max(time, clock.get(other) ?? 0));
      }
    }
    const last = lastOf.get(host) ?? 0;
    clock.set(host, last + 1);
    lastOf.set(host, last + 1);
    clocks.set(event.index, clock);
    return [`${host} ${JSON.stringify(Object.fromEntries(clock))}`, resolvedLabel(event)];
  });
  return `${[FORMAT, '', ...lines].join('\n')}\n`;
}

function chosen(trace: Trace): readonly TraceEvent[] {
  const { events } = trace;
  if (events.length <= shivizEvents) return events;
  const causes = new Set(explain(trace)?.causes);
  const shown = causes.size === 0 ? events : events.filter(({ index }) => causes.has(index));
  return shown.slice(-shivizEvents);
}
