/** The event list of -v: one line per event. With -vv, each is followed by its state changes. */
import { readableIn } from '../../report/story/index.ts';
import { foldNames, withBallots } from '../../support/values/index.ts';
import {
  eventLine,
  nameOf,
  type Trace,
  type TraceEvent,
  type TraceHeader,
} from '../../trace/index.ts';

/** Each yielded string ends with a line break. */
export function* eventLines({ header, events }: Trace, withPatches: boolean): Generator<string> {
  const readable = readableIn({ events });
  for (const event of events) {
    yield `${eventLine(header, readable(event))}${sendsText(header, event)}\n`;
    if (withPatches) yield* patchLines(header, event);
  }
}

/** `  → AppendEntries n2 n3` */
function sendsText(header: TraceHeader, { sends = [] }: TraceEvent): string {
  const byType = new Map<string, string[]>();
  for (const { to, type, dropped } of sends) {
    // The event's line already lists the lost messages.
    if (dropped !== undefined) continue;
    const names = byType.get(type) ?? [];
    names.push(nameOf(header, to));
    byType.set(type, names);
  }
  return [...byType].map(([type, names]) => `  → ${type} ${foldNames(names.join(' '))}`).join('');
}

function* patchLines(header: TraceHeader, { changes = [] }: TraceEvent): Generator<string> {
  for (const { node, patches } of changes) {
    for (const { op, path, value } of patches) {
      const place = path.filter((step, i) => i > 0 || step !== 'state').join('.');
      const json = JSON.stringify(value) ?? 'undefined';
      const text = op === 'remove' ? '' : ` ${withBallots(header.protocol, path, json)}`;
      yield `${' '.repeat(20)}${nameOf(header, node)} ${op} ${place}${text}\n`;
    }
  }
}
