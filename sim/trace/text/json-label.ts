/** Events that deliver JSON, by the type and fields of the message. Their stored names stay. */
import { jsonFrames, jsonMessageText } from '../../values/index.ts';
import { labelOf, type TraceEvent } from '../format.ts';

interface Carrier {
  readonly type?: unknown;
  readonly datagram?: { readonly data?: unknown };
  readonly items?: unknown;
}

const LONGEST = 300;

/** The label for readers: `raft-2<-raft-1 AppendEntries term=3`. */
export function shownLabel(event: TraceEvent): string {
  const messages = messagesIn(event);
  if (messages.length === 0) return labelOf(event);
  const [link] = event.stem.split(' ', 1);
  const text = messages.map(jsonMessageText).join(' | ');
  const shown = text.length > LONGEST ? `${text.slice(0, LONGEST).trimEnd()}…` : text;
  // The words end with the earlier parts of a connection that arrive along with this one.
  const along = / after (?:Data|Connect|Accept)\b.*/.exec(event.words ?? '')?.[0] ?? '';
  return `${link} ${shown}${along}`;
}

/** The type of the JSON message that an event delivers, if it has one. */
export const jsonTypeOf = (event: TraceEvent): string | undefined =>
  messagesIn(event).find(({ type }) => type !== '')?.type;

function messagesIn({ kind, payload }: TraceEvent) {
  const { type, datagram, items } = Object(payload) as Carrier;
  if (kind !== 'message' || (type !== 'Datagram' && type !== 'Data')) return [];
  const parts: unknown[] = Array.isArray(items) ? items : [datagram?.data];
  const frames = jsonFrames(parts.filter((one) => typeof one === 'string').join(''));
  return frames?.rest === '' ? frames.messages : [];
}
