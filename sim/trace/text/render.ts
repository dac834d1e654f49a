/** Renders a trace as text, JSON lines, a Mermaid diagram or a summary. */
import { seedText } from '../origin.ts';
import { exactJson } from '../../engine/index.ts';
import { printable } from '../../support/values/index.ts';
import { explain } from '../explain.ts';
import { identityOf, labelOf, nameOf, type Trace, type TraceEvent } from '../format.ts';
import type { TraceFooter, TraceHeader } from '../format.ts';
import { shownWords } from './json-label.ts';
import { eventLine, resolvedLabel } from './line.ts';
import { milliseconds, dropReasonText } from './format.ts';

/** One line for each event. */
export function* textLines({ header, events }: Trace): Generator<string> {
  for (const event of events) yield `${printable(eventLine(header, event))}\n`;
}

/** JSON lines: the header, the start, each event with its identity and label, the footer. */
export function* jsonLines({ header, start, events, footer }: Trace): Generator<string> {
  const line = (value: object) => `${exactJson(value)}\n`;
  yield line({ header });
  yield line({ start });
  for (const event of events) {
    yield line({ event: { identity: identityOf(event), label: labelOf(event), ...event } });
  }
  if (footer !== null) yield line({ footer });
}

/** The most messages in a Mermaid diagram. More would be unreadable. */
export const mermaidMessages = 50;

/**
 * A Mermaid sequence diagram: messages as arrows, lost ones crossed, faults as notes. Of more
 * than 50 messages it shows those that lead to the violation, else the last ones.
 */
export function traceMermaid(trace: Trace): string {
  const { header, events } = trace;
  let total = 0;
  for (const event of events) total += messagesIn(messagesOf(header, event));
  const isLong = total > mermaidMessages;
  const chain = new Set(isLong ? explain(trace)?.chain : []);
  const shown: DiagramLine[] = [];
  let room = mermaidMessages;
  for (let index = events.length - 1; index >= 0; index--) {
    if (isLong && room <= 0) break;
    if (chain.size > 0 && !chain.has(index)) continue;
    const latestFirst = messagesOf(header, events[index] as TraceEvent).toReversed();
    shown.push(...latestFirst.filter(({ isMessage }) => !isMessage || room-- > 0));
  }
  // Notes before the first message shown would stand alone.
  const first = shown.findLast(({ isMessage }) => isMessage)?.index ?? 0;
  const lines = shown.filter(({ index }) => index >= first || !isLong).toReversed();
  const count = messagesIn(lines);
  const names = [...header.nodes, ...header.clients];
  return [
    'sequenceDiagram',
    ...(count < total ? [`  %% ${count} of ${total} messages`] : []),
    ...names.map((name) => {
      const id = idOf(name);
      return `  participant ${id}${id === name ? '' : ` as ${name}`}`;
    }),
    ...lines.map(({ text }) => `  ${text}`),
    '',
  ]
    .map(printable)
    .join('\n');
}

/** A hyphen in a name could be the beginning of an arrow. */
const idOf = (name = ''): string => name.replaceAll('-', '_');

interface DiagramLine {
  readonly index: number;
  readonly isMessage: boolean;
  readonly text: string;
}

function messagesIn(lines: readonly DiagramLine[]): number {
  return lines.filter(({ isMessage }) => isMessage).length;
}

function messagesOf(header: TraceHeader, event: TraceEvent): DiagramLine[] {
  const { index, kind, actor, from = -1, stem } = event;
  const lines: DiagramLine[] = [];
  const add = (isMessage: boolean, text: string) => lines.push({ index, isMessage, text });
  const everyone = [header.nodes[0], header.clients.at(-1) ?? header.nodes.at(-1)];
  if (kind === 'fault') {
    add(
      false,
      `Note over ${[...new Set(everyone)].map(idOf).join(',')}: ${escape(resolvedLabel(event))}`,
    );
  } else if (from >= 0) {
    const arrow = event.lost === true ? '-x' : '->>';
    const type = stem.slice(stem.indexOf(' ') + 1);
    const text = escape(`${type} ${shownWords(event)}`.trim());
    add(true, `${idOf(nameOf(header, from))}${arrow}${idOf(nameOf(header, actor))}: ${text}`);
  }
  for (const { from: sender, to, type, dropped } of event.sends ?? []) {
    if (dropped === undefined) continue;
    const text = escape(`${type} (lost: ${dropReasonText(dropped)})`);
    add(true, `${idOf(nameOf(header, sender))}-x${idOf(nameOf(header, to))}: ${text}`);
  }
  if (event.violation !== undefined) {
    const where = event.violation.node ?? everyone[0];
    add(false, `Note over ${idOf(where)}: ${escape(`violated: ${event.violation.message}`)}`);
  }
  return lines;
}

/** Escapes characters that end a Mermaid statement or start an entity or a comment. */
function escape(text: string): string {
  return text.replace(/[#;<>\r\n]|%(?=%)/g, (sign) => `#${sign.charCodeAt(0)};`);
}

/** A summary of a trace: its origin, its length and how it ended. */
export function traceInfo({ header, events, footer, snapshots }: Trace): string {
  const { scenario, engine, format, order, strategy, mutants, nodes, clients } = header;
  const whole = footer?.omitted?.whole;
  const ofAll = whole ? ` of ${whole.counters.events}` : '';
  const rows: [string, string][] = [
    ['scenario', `${scenario.file} (${scenario.hash})`],
    ['protocol', header.protocol],
    ['mutants', mutants.length === 0 ? 'none' : mutants.join(' ')],
    ['seed', seedText({ header, footer }).replace(/^seed /, '')],
    ['strategy', `${strategy}, ${order}`],
    ['actors', `${nodes.length} nodes, ${clients.length} clients`],
    ['written by', `schism ${engine}, trace format ${format}`],
    ['events', `${events.length}${ofAll}, ${snapshots.length} snapshots`],
    ...(footer === null ? lastRows(events) : footerRows({ ...footer, ...footer.omitted?.whole })),
  ];
  return rows.map(([name, value]) => `${name.padEnd(12)}${printable(value)}\n`).join('');
}

function lastRows(events: readonly TraceEvent[]): [string, string][] {
  const last = events.at(-1);
  const end = last === undefined ? '' : `; the last event is at ${milliseconds(last.at)}`;
  return [['ended', `unknown: the end of the file is missing${end}`]];
}

function footerRows({ reason, counters, verdicts, violation, hash }: TraceFooter) {
  const kinds = Object.entries(counters.byKind).filter(([, count]) => count > 0);
  const rows: [string, string][] = [
    ['by kind', kinds.map(([kind, count]) => `${kind} ${count}`).join(', ')],
    ['messages', `${counters.sent} sent, ${counters.dropped} lost`],
    ['ended', `${endings[reason]} at ${milliseconds(counters.virtualUs)}`],
    ...verdicts.map(({ id, outcome }): [string, string] => ['invariant', `${id} ${outcome}`]),
  ];
  if (violation !== null) rows.push(['violation', violation.message]);
  rows.push(['hash', hash]);
  return rows;
}

const endings: Readonly<Record<TraceFooter['reason'], string>> = {
  violation: 'with a violation',
  time: 'at the time limit',
  events: 'at the event limit',
  quiet: 'when nothing more could happen',
  interrupted: 'when it was interrupted',
};
