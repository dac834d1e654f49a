/** Validates HTTP/2 headers, and converts them to fields and back. */
import { validateHeaderName } from 'node:http';
import { sensitiveHeaders } from 'node:http2';
import { expectType } from '../wrong-argument.ts';
import { failure, type Field, type Headers } from './frames.ts';

export const REQUEST = [':method', ':path', ':authority', ':scheme', ':protocol', ':status'];
export const RESPONSE = [':status'];

const OF_CONNECTION =
  /^(?:(?:proxy-)?connection|upgrade|http2-settings|transfer-encoding|keep-alive)$/;
const SINGLE = new RegExp(
  '^(?::.*|age|authorization|content-(?:encoding|language|length|location|md5|range|type)|date|' +
    'dnt|etag|expires|from|host|if-(?:match|(?:un)?modified-since|none-match|range)|' +
    'last-modified|location|max-forwards|proxy-authorization|range|referer|retry-after|' +
    'user-agent)$',
);

/** `[name, value, name, value]`, in which a name may occur again. */
function fromRaw(raw: readonly unknown[]): Record<string, unknown> {
  const headers = Object.create(null) as Record<string, unknown>;
  for (let i = 0; i < raw.length; i += 2) {
    const name = String(raw[i]);
    headers[name] = name in headers ? [headers[name], raw[i + 1]].flat() : raw[i + 1];
  }
  return headers;
}

export function copyOf(headers: Headers | undefined): Record<string, unknown> {
  if (Array.isArray(headers)) return fromRaw(headers);
  if (headers !== undefined) expectType('headers', 'object', headers);
  return Object.assign(Object.create(null) as Record<string, unknown>, headers);
}

/** `pseudo` lists the pseudo-headers that are allowed. */
export function fieldsOf(headers: Headers, pseudo: readonly string[]): Field[] {
  const sensitive = (Reflect.get(headers, sensitiveHeaders) ?? []) as string[];
  const seen = new Set<string>();
  return Object.entries(headers).flatMap(([given, values]) =>
    (given === '' || values === undefined ? [] : [values].flat()).map((one: unknown): Field => {
      const [name, value] = [given.toLowerCase(), String(one)];
      if (!name.startsWith(':')) validateHeaderName(name);
      else if (!pseudo.includes(name)) {
        const message = `"${name}" is an invalid pseudoheader or is used incorrectly`;
        throw failure('INVALID_PSEUDOHEADER', message, TypeError);
      }
      if (OF_CONNECTION.test(name) || (name === 'te' && value !== 'trailers')) {
        const message = `HTTP/1 Connection specific headers are forbidden: "${name}"`;
        throw failure('INVALID_CONNECTION_HEADERS', message, TypeError);
      }
      if (seen.has(name) && SINGLE.test(name)) {
        const message = `Header field "${name}" must only have a single value`;
        throw failure('HEADER_SINGLE_VALUE', message, TypeError);
      }
      seen.add(name);
      return sensitive.some((other) => other.toLowerCase() === name)
        ? [name, value, true]
        : [name, value];
    }),
  );
}

export function headersOf(fields: readonly Field[]): Headers {
  const headers = Object.create(null) as Record<string | symbol, unknown>;
  for (const [name] of fields) {
    const values = fields.filter(([other]) => other === name).map(([, value]) => value);
    if (name === ':status') headers[name] = Number(values[0]);
    else
      headers[name] = name === 'set-cookie' ? values : values.join(name === 'cookie' ? '; ' : ', ');
  }
  headers[sensitiveHeaders] = fields.filter((field) => field[2]).map(([name]) => name);
  return headers;
}

/** Adds the pseudo-headers that a request leaves out. */
export function requestHeaders(
  given: Headers | undefined,
  authority: unknown,
  scheme: unknown,
): Headers {
  const own = copyOf(given);
  if (own[':method'] === 'CONNECT' && own[':protocol'] === undefined) {
    if (own[':authority'] === undefined) {
      throw failure('CONNECT_AUTHORITY', ':authority header is required for CONNECT requests');
    }
    for (const name of ['scheme', 'path'].filter((one) => own[`:${one}`] !== undefined)) {
      const message = `The :${name} header is forbidden for CONNECT requests`;
      throw failure(`CONNECT_${name.toUpperCase()}`, message);
    }
    return own;
  }
  const host = own['host'] === undefined && { ':authority': authority };
  const usual = { ':method': 'GET', ':path': '/', ...host, ':scheme': scheme };
  const all = Object.assign(copyOf(usual), own);
  for (const [name, value] of Object.entries(usual)) all[name] ??= value;
  return all;
}

/** Validates the status of a final response, or of an informational one. */
export function expectStatus(status: number, isFinal: boolean): void {
  if (isFinal && (status < 200 || status > 599)) {
    throw failure('STATUS_INVALID', `Invalid status code: ${status}`, RangeError);
  }
  if (status === 101) {
    const message = 'HTTP status code 101 (Switching Protocols) is forbidden in HTTP/2';
    throw failure('STATUS_101', message);
  }
  if (!isFinal && (status < 100 || status >= 200)) {
    throw failure(
      'INVALID_INFO_STATUS',
      `Invalid informational status code: ${status}`,
      RangeError,
    );
  }
}
