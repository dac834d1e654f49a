/** Labels for scripted requests, nested messages and JSON. Their stored names stay. */
import { describeCommand, isObject, type Command, type FaultAction } from '../../engine/index.ts';
import { carriedBy, foldNames, jsonFrames, jsonMessageText } from '../../support/values/index.ts';
import type { TraceEvent } from '../format.ts';
import { messageFields } from './nested.ts';

const LONGEST = 300;

/** The label for readers: `raft-2<-raft-1 AppendEntries term=3`. */
export function shownLabel(event: TraceEvent): string {
  // The engine schedules a scripted request like a fault, but it is none.
  if (event.fault?.kind === 'request') {
    const { node, command, skipped } = event.fault as FaultAction;
    const verb = skipped === undefined ? 'sends' : 'cannot send';
    return `client ${verb} ${describeCommand(command as Command)} to ${node as string}`;
  }
  const messages = messagesIn(event);
  if (messages.length === 0) {
    const words = shownWords(event);
    return foldNames(words === '' ? event.stem : `${event.stem} ${words}`);
  }
  const [link] = event.stem.split(' ', 1);
  const text = messages.map(jsonMessageText).join(' | ');
  const shown = text.length > LONGEST ? `${text.slice(0, LONGEST).trimEnd()}…` : text;
  // The words end with the earlier parts of a connection that arrive along with this one.
  const along = / after (?:Data|Connect|Accept)\b.*/.exec(event.words ?? '')?.[0] ?? '';
  return `${link} ${shown}${along}`;
}

/** The words after the stem. Without `describe`, the stored ones lack a message's nested fields. */
export function shownWords({ kind, payload, words = '' }: TraceEvent): string {
  if (kind !== 'message' || !isObject(payload)) return words;
  if ('stream' in payload || 'datagram' in payload) return words;
  const isDefault = describeCommand({ ...payload, type: '' }).slice(1) === words;
  return isDefault ? messageFields(payload) : words;
}

/** The type of the JSON message that an event delivers, if it has one. */
export const jsonTypeOf = (event: TraceEvent): string | undefined =>
  messagesIn(event).find(({ type }) => type !== '')?.type;

function messagesIn({ kind, payload }: TraceEvent) {
  const frames = kind === 'message' ? jsonFrames(carriedBy(payload)) : null;
  return frames?.rest === '' ? frames.messages : [];
}
