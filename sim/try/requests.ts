/** Where requests come from: the user's URLs, the health check and an OpenAPI document. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parse } from 'yaml';
import { decodeText, isFile, UsageError } from '../io/index.ts';
import { isOpenApi, type HttpRequest } from './openapi.ts';

export interface GivenRequest extends HttpRequest {
  /** Absent if the URL was only a path. */
  readonly host?: string;
  readonly port?: number;
}

/** Where services usually have a health check. */
export const HEALTH_PATHS = '/health /healthz /api/health /ready /status /'.split(' ');

/** Where Fastify, NestJS, Hono and Express projects usually serve their document. */
export const DOCUMENT_PATHS = `/openapi.json /documentation/json /docs/json /docs-json /api-json
  /api/docs-json /api-docs-json /swagger-json /swagger.json /api-docs.json /api/openapi.json
  /openapi.yaml /openapi /doc`.split(/\s+/);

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

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Null unless the text is an OpenAPI document. */
export function documentIn(text: string): unknown {
  try {
    const document = jsonIn(text) ?? (parse(text, { logLevel: 'error', merge: true }) as unknown);
    return isOpenApi(document) ? document : null;
  } catch {
    return null;
  }
}

export function findDocumentFile(): string | undefined {
  const folders = ['.', 'docs', 'api', 'openapi', 'spec', 'src', 'public'];
  const names = ['openapi', 'swagger'].flatMap((stem) =>
    ['yaml', 'yml', 'json'].map((extension) => `${stem}.${extension}`),
  );
  return folders.flatMap((folder) => names.map((name) => posix.join(folder, name))).find(isFile);
}

export function readDocument(file: string): unknown {
  if (!isFile(file)) throw new UsageError(`--openapi: there is no file ${file}`);
  const text = decodeText(readFileSync(file));
  let document: unknown;
  try {
    document = jsonIn(text) ?? parse(text, { logLevel: 'error', merge: true });
  } catch (error) {
    const { message, linePos } = error as Error & { linePos?: readonly { line: number }[] };
    const line = linePos?.[0] === undefined ? '' : `:${linePos[0].line}`;
    throw new UsageError(`${file}${line}: ${message.replace(/ at line .*/s, '')}`);
  }
  if (isOpenApi(document)) return document;
  throw new UsageError(`${file}: expected an OpenAPI document, with "openapi" and "paths"`);
}
