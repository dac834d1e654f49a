/** Describes an event: a symbol and a line for the list, and a sentence for screen readers. */
import type { FaultAction } from '../../../engine/index.ts';
import { faultText, withForgedFields } from '../../../faults/index.ts';
import {
  consequences,
  milliseconds,
  nameOf,
  resolvedLabel,
  shownWords,
  type TraceEvent,
} from '../../../trace/index.ts';
import { withOwnChanges } from './own-terms.ts';
import type { Store } from './store.ts';
import { forgeryOf } from './trace-scene.ts';

export interface EventDescription {
  readonly glyph: string;
  readonly text: string;
  readonly rest: string;
  /** For the style sheet. */
  readonly tone: 'violation' | 'fault' | 'lost' | 'leader' | 'client' | 'disk' | 'plain';
}

interface RowCells extends Pick<EventDescription, 'tone'> {
  readonly cells: readonly [step: string, time: string, glyph: string, text: string, rest: string];
}

export function describeEvent(store: Store, event: TraceEvent): EventDescription {
  const { header, summary } = store;
  const text = faultIn(store, event) ?? withArrow(labelIn(store, event));
  const rest = consequences(header, withOwnChanges(event)).join('  ');
  const isLeader = summary.elections.includes(event.index);
  if (event.violation !== undefined) return { glyph: '▲!', text, rest, tone: 'violation' };
  if (event.kind === 'fault') return { glyph: '■', text, rest, tone: 'fault' };
  if (event.lost === true) return { glyph: '✕', text, rest, tone: 'lost' };
  if (isLeader) return { glyph: '★', text, rest: `leads  ${rest}`, tone: 'leader' };
  switch (event.kind) {
    case 'timer':
    case 'client-timer':
      return { glyph: '◇', text, rest, tone: 'plain' };
    case 'invoke':
      return { glyph: '◆', text, rest, tone: 'client' };
    case 'request':
    case 'response':
      return { glyph: '●', text, rest, tone: 'client' };
    case 'disk':
      return { glyph: '▬', text, rest, tone: 'disk' };
    default:
      return { glyph: '●', text, rest, tone: 'plain' };
  }
}

/** The cells of an event's row, in their order. The filter searches the same. */
export function rowCells(store: Store, event: TraceEvent): RowCells {
  const { glyph, text, rest, tone } = describeEvent(store, event);
  return { cells: [`${event.index}`, milliseconds(event.at), glyph, text, rest], tone };
}

/** What a fault did, as a sentence; null for other events. */
function faultIn(store: Store, { fault, logs = [] }: TraceEvent): string | null {
  if (fault === undefined) return null;
  const logged = logs.map(({ event }) => event);
  return faultText(withForgedFields(fault as FaultAction, logged), store.header.nodes.length);
}

/** The label of an event; a forged message also names its changed fields. */
function labelIn(store: Store, event: TraceEvent): string {
  const forgery = event.kind === 'fault' ? null : forgeryOf(store, event.cause);
  if (forgery === null) return resolvedLabel(event);
  return `⚑ ${event.stem} (${forgery}) ${shownWords(event)}`.trimEnd();
}

/** `n1 → n2 Vote` for the stored `n2<-n1 Vote`, without the content hash. */
export function withArrow(label: string): string {
  return label.replace(/(\S+)<-(\S+)/, '$2 → $1').replace(/#[0-9a-f]{8}\b/, '');
}

/** `step 61, 118.000ms, n1: violation raft/election-safety, …` */
export function screenReaderText(store: Store, event: TraceEvent): string {
  const { text, rest } = describeEvent(store, event);
  const name = nameOf(store.header, event.actor);
  const bad = event.violation === undefined ? '' : `violation ${event.violation.invariant}, `;
  return `step ${event.index}, ${milliseconds(event.at)}, ${name}: ${bad}${text} ${rest}`.trim();
}
