/** A trace for ShiViz (Beschastnikh et al., CACM 2016): events of hosts with vector clocks. */
import { printable } from '../../support/values/index.ts';
import { explain } from '../explain.ts';
import { nameOf, type Trace, type TraceEvent } from '../format.ts';
import { resolvedLabel } from './line.ts';

/** ShiViz can draw only a few thousand events. */
const shivizEvents = 2000;

/** The pattern by which ShiViz parses the lines. It comes first, followed by an empty line. */
const FORMAT = '(?<host>\\S+) (?<clock>\\{.*\\})\\n(?<event>.*)';

/**
 * Two lines per event: the host and vector clock (Mattern 1989), then the label. A longer trace is
 * cut to the last 2,000 events that led to the violation.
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
  return `${[FORMAT, '', ...lines].map(printable).join('\n')}\n`;
}

function chosen(trace: Trace): readonly TraceEvent[] {
  const { events } = trace;
  if (events.length <= shivizEvents) return events;
  const causes = explain(trace)?.causes ?? [];
  if (causes.length === 0) return events.slice(-shivizEvents);
  return causes.slice(-shivizEvents).map((index) => events[index] as TraceEvent);
}
