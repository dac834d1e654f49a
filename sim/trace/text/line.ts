/** Formats an event and its state changes as one line. */
import { describeCommand, type Command, type FaultAction } from '../../engine/index.ts';
import { nameOf, type Change, type TraceEvent, type TraceHeader } from '../format.ts';
import { shownLabel } from './json-label.ts';
import { programWords } from './program-line.ts';
import { milliseconds, pathText, dropReasonText, valueText } from './format.ts';

/** `61  118.000ms  n1<-n3 Vote term=2`, followed by the event's consequences. */
export function eventLine(header: TraceHeader, event: TraceEvent): string {
  const index = String(event.index).padStart(5);
  const time = milliseconds(event.at).padStart(11);
  return [`${index}  ${time}  ${resolvedLabel(event)}`, ...consequences(header, event)].join('  ');
}

/**
 * The event's label. For a fault, it names the nodes that were actually hit, even if the scenario
 * selected them by role or at random: `fault crash nodes=[n1]`.
 */
export function resolvedLabel(event: TraceEvent): string {
  const { fault } = event;
  if (fault === undefined) return shownLabel(event);
  return `fault ${describeCommand({ ...(fault as FaultAction), type: fault.kind })}`;
}

/** Describes an event's consequences: lost messages, changed fields, outcomes and a violation. */
export function consequences(header: TraceHeader, event: TraceEvent): string[] {
  const words: string[] = [];
  if (event.lost === true) words.push('(lost: the node is down)');
  if (event.invoked !== undefined) {
    const { sequence, command } = event.invoked;
    words.push(`#${sequence} ${describeCommand(command as Command)}`);
  }
  for (const { to, type, dropped } of event.sends ?? []) {
    if (dropped === undefined) continue;
    words.push(`(${type} to ${nameOf(header, to)} lost: ${dropReasonText(dropped)})`);
  }
  const isProgram = header.protocol === 'programs';
  if (isProgram) words.push(...programWords(event));
  for (const change of isProgram ? [] : (event.changes ?? [])) {
    const node = change.node === event.actor ? '' : `${nameOf(header, change.node)} `;
    const list = changedFields(change);
    const shown = list.slice(0, 3).join(', ');
    const more = list.length > 3 ? `, and ${list.length - 3} more` : '';
    words.push(`[${node}${shown}${more}]`);
  }
  for (const { client, sequence, completion } of event.outcomes ?? []) {
    const end = completion.type === 'ok' ? valueText(completion.value) : completion.error;
    const name = header.clients[client] ?? `client ${client}`;
    words.push(`(${name} #${sequence} ${completion.type}: ${end})`);
  }
  if (event.violation !== undefined) words.push(`VIOLATION ${event.violation.invariant}`);
  return words;
}

/** `role: "follower" → "leader"`, one text for each patch. */
export function changedFields({ patches }: Change): string[] {
  // A line has room for a few fields, and a role or a term says more than an entry of a table.
  const outerFirst = patches.toSorted((a, b) => a.path.length - b.path.length);
  return outerFirst.map(({ op, path, value, before }) => {
    const place = pathText(path[0] === 'state' ? path.slice(1) : path) || 'state';
    if (op === 'remove') return `${place} removed`;
    const now = valueText(value, 40);
    return before === undefined
      ? `${place} = ${now}`
      : `${place}: ${valueText(before, 40)} → ${now}`;
  });
}
