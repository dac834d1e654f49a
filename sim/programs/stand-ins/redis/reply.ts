/** Command replies and their RESP encoding. Strings hold bytes, one per character. */

/** A string is sent as a bulk string, a number as an integer, and null as a missing value. */
export type Reply = string | number | bigint | null | readonly Reply[] | Shaped;

export type Shaped =
  | { readonly kind: 'status'; readonly text: string }
  | { readonly kind: 'error'; readonly text: string }
  /** A null array, which RESP2 encodes differently from a null string. */
  | { readonly kind: 'no-array' }
  | { readonly kind: 'double'; readonly value: number }
  | { readonly kind: 'boolean'; readonly value: boolean }
  | { readonly kind: 'set'; readonly items: readonly Reply[] }
  /** Keys and values alternate. */
  | { readonly kind: 'map'; readonly items: readonly Reply[] }
  | { readonly kind: 'push'; readonly items: readonly Reply[] }
  | { readonly kind: 'verbatim'; readonly text: string }
  /** Zero or more replies to one command. SUBSCRIBE sends one per channel. */
  | { readonly kind: 'several'; readonly items: readonly Reply[] };

export const status = (text: string): Reply => ({ kind: 'status', text });
export const ok = status('OK');
export const noArray: Reply = { kind: 'no-array' };
export const nothing: Reply = { kind: 'several', items: [] };
export const double = (value: number): Reply => ({ kind: 'double', value });
export const map = (items: readonly Reply[]): Reply => ({ kind: 'map', items });
/** A map from names to values. */
export const fields = (values: Readonly<Record<string, Reply>>): Reply =>
  map(Object.entries(values).flat());
export const set = (items: readonly Reply[]): Reply => ({ kind: 'set', items });
export const push = (...items: Reply[]): Reply => ({ kind: 'push', items });
export const errorReply = (text: string): Shaped => ({ kind: 'error', text });

/**
 * Thrown by a command to send an error reply. The message is the whole reply: `ERR syntax error`.
 */
export class ReplyError extends Error {
  constructor(text: string) {
    // Skip the stack trace, which is never used and would cost more than the command.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(text);
    Error.stackTraceLimit = stackTraceLimit;
  }
}

export const isError = (reply: Reply): reply is { kind: 'error'; text: string } =>
  typeof reply === 'object' && reply !== null && 'kind' in reply && reply.kind === 'error';

export type Version = 2 | 3;

const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;

export function encode(reply: Reply, version: Version): string {
  if (typeof reply === 'string') return bulk(reply);
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  if (reply === null) return version === 3 ? '_\r\n' : '$-1\r\n';
  if (!('kind' in reply)) return many('*', reply.length, reply, version);
  return encodeShaped(reply, version);
}

function many(sign: string, count: number, items: readonly Reply[], version: Version): string {
  let text = `${sign}${count}\r\n`;
  for (const item of items) text += encode(item, version);
  return text;
}

function encodeShaped(reply: Shaped, version: Version): string {
  switch (reply.kind) {
    case 'status':
      return `+${reply.text}\r\n`;
    case 'error':
      return `-${reply.text.replace(/[\r\n]/g, ' ')}\r\n`;
    case 'no-array':
      return version === 3 ? '_\r\n' : '*-1\r\n';
    case 'double':
      return version === 3 ? `,${formatNumber(reply.value)}\r\n` : bulk(formatNumber(reply.value));
    case 'boolean':
      return version === 3 ? `#${reply.value ? 't' : 'f'}\r\n` : `:${Number(reply.value)}\r\n`;
    case 'set':
      return many(version === 3 ? '~' : '*', reply.items.length, reply.items, version);
    case 'map':
      return version === 3
        ? many('%', reply.items.length / 2, reply.items, version)
        : many('*', reply.items.length, reply.items, version);
    case 'push':
      return many(version === 3 ? '>' : '*', reply.items.length, reply.items, version);
    case 'verbatim':
      return version === 3
        ? `=${reply.text.length + 4}\r\ntxt:${reply.text}\r\n`
        : bulk(reply.text);
    case 'several':
      return reply.items.map((item) => encode(item, version)).join('');
  }
}

/** Formats a number like C's `%.17g`, which Redis uses for scores and floats. */
export function formatNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e17)
    return Object.is(value, -0) ? '-0' : `${value}`;
  if (value === Infinity) return 'inf';
  if (value === -Infinity) return '-inf';
  if (Number.isNaN(value)) return 'nan';
  const [digits = '', exponent] = value.toPrecision(17).split('e');
  const short = digits.includes('.') ? digits.replace(/\.?0+$/, '') : digits;
  if (exponent !== undefined) return `${short}e${exponent.replace(/^([+-])(\d)$/, '$10$2')}`;
  // JavaScript uses fixed notation down to 1e-7, but C only down to 1e-4.
  if (Math.abs(value) >= 1e-4) return short;
  const [mantissa = '', small = ''] = value.toExponential(16).split('e');
  return `${mantissa.replace(/\.?0+$/, '')}e${small.replace(/^-(\d)$/, '-0$1')}`;
}
