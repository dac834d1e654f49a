/** The requests that the user names, and the usual paths of a health check. */
import type { HttpRequest } from './openapi.ts';
import { jsonIn } from './steps.ts';

export interface GivenRequest extends HttpRequest {
  /** Absent if the URL was only a path. */
  readonly host?: string;
  readonly port?: number;
}

/** Where services usually have a health check. */
export const HEALTH_PATHS = '/health /healthz /api/health /ready /status /'.split(' ');

const GIVEN =
  /^(?:(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\s+)?((?:\/|http:\/\/)\S*)(?:\s+(.+))?$/is;

/** `/orders`, `http://api:3000/orders` or `POST /orders {"id":1}`; a text says what is wrong. */
export function parseRequest(text: string): GivenRequest | string {
  const [, verb, target = '', body] = GIVEN.exec(text.trim()) ?? [];
  const url =
    target === '' ? null : URL.parse(target.startsWith('/') ? `http://_${target}` : target);
  if (url === null) {
    const forms = `/orders, http://api:3000/orders or 'POST /orders {"id":1}'`;
    return `"${text}" is no request: write ${forms}`;
  }
  const method = verb?.toUpperCase() ?? (body === undefined ? 'GET' : 'POST');
  if (body !== undefined && /^(?:GET|HEAD)$/.test(method))
    return `"${text}": a ${method} has no body`;
  const isJson = /^[[{]/.test(body ?? '');
  if (isJson && jsonIn(body ?? '') === undefined) return `"${text}": its body is not valid JSON`;
  const type = isJson ? 'application/json' : 'application/x-www-form-urlencoded';
  return {
    method,
    path: url.pathname + url.search,
    ...(body !== undefined && { headers: { 'content-type': type }, body }),
    ...(url.hostname !== '_' && { host: url.hostname }),
    ...(url.port !== '' && { port: Number(url.port) }),
  };
}
