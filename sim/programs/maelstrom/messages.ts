/** The lines that nodes read and write, and what Maelstrom demands of them. */
import { z, type ZodType } from 'zod';
import { isMapping } from '../../engine/index.ts';
import { parseExactly, parseJson, withSent } from '../../support/values/index.ts';
import { shortened } from './format.ts';
import type { Body } from './workloads/workload.ts';

export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

/** `parseJson` gives an integer of 64 bits as a string. */
const messageId = z.custom((id) => Number.isInteger(id) || /^-?\d{16,}$/.test(String(id)), {
  error: 'expected an integer, or no such field',
});

const ENVELOPE = new Set(['src', 'dest', 'body', 'id']);

/** The message in a line, or what is wrong with the line. */
export function envelopeOf(line: string): Envelope | string {
  if (line.trim() === '') return 'is empty (end each message with one line break)';
  let message: unknown = null;
  try {
    message = parseJson(line);
  } catch {
    // It is refused below.
  }
  if (!isMapping(message)) return 'is not a JSON object (logs belong on standard error)';
  const { src, dest, body, id } = message;
  if (typeof src !== 'string' || typeof dest !== 'string' || !isMapping(body)) {
    return 'lacks one of "src" (a string), "dest" (a string) and "body" (an object)';
  }
  const other = Object.keys(message).find((name) => !ENVELOPE.has(name));
  if (other !== undefined) return `has the field ${JSON.stringify(other)} outside its "body"`;
  if (id !== undefined && !messageId.safeParse(id).success)
    return 'has an "id" that is not an integer';
  if (!/\d{16}/.test(line)) return { src, dest, body: body as Body };
  return { src, dest, body: withSent(body as Body, (parseExactly(line) as Envelope).body) };
}

/** Maelstrom numbers the messages that it delivers, and some nodes require that field. */
export function withId(line: string, id: number): string {
  if (line.includes('"id"') && 'id' in (JSON.parse(line) as object)) return line.trim();
  return `{"id":${id},${line.trim().slice(1)}`;
}

/** A reply has exactly these fields, besides its type and its ids. */
export const replyOf = (fields: z.ZodRawShape = {}): ZodType =>
  z.strictObject(
    { type: z.string(), in_reply_to: z.int(), msg_id: messageId.optional(), ...fields },
    {
      error: ({ code }) =>
        code === 'unrecognized_keys' ? 'Maelstrom allows no such field' : undefined,
    },
  );

/** Maelstrom takes null for an empty list, which is how Go encodes a nil slice. */
export const list = (item: ZodType = z.unknown()): ZodType =>
  z
    .array(item)
    .nullable()
    .transform((items) => items ?? []);

/** The reply as the checkers need it, or what is wrong with it. An error may have any field. */
export function checkedReply(body: Body, asked: string, shape: ZodType): Body | string {
  if (body.type === 'error') return body;
  if (body.type !== `${asked}_ok`) {
    return `has the type ${JSON.stringify(body.type)}; expected "${asked}_ok" or "error"`;
  }
  const { data, error } = shape.safeParse(body);
  const [issue] = error?.issues ?? [];
  if (issue === undefined) return { ...body, ...(data as Body) };
  const place = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : issue.path;
  const text = shortened(JSON.stringify(body), 200);
  return `is malformed at "${place.join('.')}" (${issue.message}): ${text}`;
}

const MARK = '\0';

/** The services are JavaScript, so large integers pass through them as marked strings. */
export const forService = (line: string): string =>
  /\d{16}/.test(line) ? JSON.stringify(parseJson(line, MARK)) : line;

export const fromService = (line: string): string =>
  line.replaceAll(/(?<!\\)"\\u0000(-?\d{16,})"/g, '$1');
