/** Gives any value the form of the engine's messages, which are objects with a `type`. */
import { exactText, type Plain } from '../engine/index.ts';
import { isFields, type Fields } from './values.ts';

/** It has the user's fields beside its `type`, or else the user's value as `$body`. */
export type Envelope = Fields & {
  readonly type: string;
  readonly $body?: Plain;
  /** The id of the call that it makes, or that it answers. */
  readonly $call?: string;
  readonly $reply?: string;
};

/** A type must be one word in the name of an event. */
const WORD = /^[A-Za-z_][\w.-]{0,39}$/;
const TYPE_FIELDS = ['type', 'kind', 'method', 'rpc', 'op', 'action', 'tag', '_tag', 'name'];
const TYPE_IN_JSON = /"(?:type|kind|method)":"([^"]+)"/;
const LONGEST_VALUE = 60;
const MOST_WORDS = 1000;

/** The types that have matched `WORD`. A lookup is faster than the match. */
const words = new Set<string>();

/** `body` is frozen. */
export function envelopeOf(body: Plain, call?: string): Envelope {
  const type = typeOf(body);
  const isFlat = isFields(body) && body['type'] === type && !hasReservedField(body);
  const envelope = isFlat ? (body as Envelope) : Object.freeze({ type, $body: body });
  if (call === undefined) return envelope;
  return Object.freeze(Object.assign({}, envelope, { $call: call }));
}

function hasReservedField({ stream, $body, $call, $reply }: Fields): boolean {
  return stream !== undefined || $body !== undefined || $call !== undefined || $reply !== undefined;
}

export function replyTo({ type, $call = '' }: Envelope, body: Plain): Envelope {
  return Object.freeze({ type: `${type}Reply`, $body: body, $reply: $call });
}

export function bodyOf(envelope: Envelope): Plain {
  if (envelope.$body !== undefined) return envelope.$body;
  if (envelope.$call === undefined) return envelope;
  const { $call: _, ...body } = envelope;
  return body;
}

export function typeOf(body: unknown): string {
  const written = writtenType(body);
  if (typeof written === 'string' && isWord(written)) return written;
  if (typeof written === 'number') return `Type${written}`;
  const word = typeof written === 'string' ? written.replaceAll(/\W+/g, '_') : '';
  return WORD.test(word) ? word : 'Message';
}

function isWord(text: string): boolean {
  if (words.has(text)) return true;
  if (!WORD.test(text)) return false;
  if (words.size < MOST_WORDS) words.add(text);
  return true;
}

function writtenType(body: unknown): unknown {
  if (typeof body === 'string') return TYPE_IN_JSON.exec(body)?.[1];
  if (Array.isArray(body)) return body[0];
  if (!isFields(body)) return undefined;
  for (const name of TYPE_FIELDS) if (body[name] !== undefined) return body[name];
  return undefined;
}

/** `term=3 granted=true`. Stored schedules quote it, so it cannot change. */
export function describeEnvelope(envelope: Envelope): string {
  const body = bodyOf(envelope);
  return isFields(body) && !('$' in body) ? describeFields(body) : describeValue(body);
}

export function describeFields(fields: Fields): string {
  const named = Object.entries(fields).filter(([name]) => name !== 'type');
  return named.map(([name, value]) => `${name}=${describeValue(value ?? null)}`).join(' ');
}

function describeValue(value: Plain): string {
  const content = isFields(value) && '$' in value ? (value['value'] ?? null) : value;
  const text = exactText(content).replaceAll(/\\?"/g, '');
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}…` : text;
}
