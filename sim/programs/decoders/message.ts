/** What people would say of a piece of a conversation between two programs. */
import type { Statement } from '../stand-ins/postgres-server/statements.ts';

export interface DecodedMessage {
  /** One word that is the same from run to run: `EVALSHA`, `GET`, `200`, `PUBLISH`. */
  readonly name: string;
  /** What follows the name in a list of events: `e5a3 1 account`, `/orders`. */
  readonly words: string;
  /**
   * The text for a story, with the values: `POST /orders {"id":7}`. It is a function because a
   * search decodes every message for its name and never needs this. Unlike `name` and `words`,
   * which stored schedules refer to, it is free to change.
   */
  readonly text: () => string;
  /** An `ask` waits for an `answer`, a `notice` for nothing. */
  readonly part: 'ask' | 'answer' | 'notice';
  /** It serves the connection and nobody's purpose: greetings, pings, receipts. */
  readonly isRoutine?: boolean;
  /** Of a request to Postgres. */
  readonly statement?: Statement;
  /** An answer that refuses. */
  readonly isError?: boolean;
}

/**
 * Reads what one end has said in one turn; `up`: it is the end that connected. Null: this is no
 * text of the protocol. At most `most` decoded are read.
 */
export type Reader = (data: string, up: boolean, most: number) => readonly DecodedMessage[] | null;

const decoder = new TextDecoder('utf-8', { fatal: true });

/** Bytes, given as latin1, as the text that they are; null: they are none. */
export function textOf(bytes: string): string | null {
  if (/^[\x20-\x7e]*$/.test(bytes)) return bytes;
  let text: string;
  try {
    text = decoder.decode(Buffer.from(bytes, 'latin1'));
  } catch {
    return null;
  }
  return /[^\P{C}\s]/u.test(text) ? null : text.replaceAll(/\s+/g, ' ').trim();
}

export function bytesText(length: number): string {
  return length === 1 ? '1 byte' : `${length} bytes`;
}

/** A text on one line, at most so many characters long; what is no text, by its length. */
export function shortText(bytes: string, most: number): string {
  const text = textOf(bytes);
  if (text === null) return bytesText(bytes.length);
  return cut(text, most);
}

/** How many characters of a body, payload or row a story shows. */
export const LONGEST_BODY = 100;

/** The parts that are not empty, with spaces between them. */
export const joined = (...parts: string[]): string => parts.filter((one) => one !== '').join(' ');

export function cut(text: string, most: number): string {
  if (text.length <= most) return text;
  // Half of a character is none.
  return `${text
    .slice(0, most)
    .replace(/[\uD800-\uDBFF]$/, '')
    .trimEnd()}…`;
}

/** The number that so many bytes make, the most important first. */
export function numberAt(data: string, place: number, bytes: number): number {
  let value = 0;
  for (let i = 0; i < bytes; i++) value = value * 256 + data.charCodeAt(place + i);
  return value;
}
