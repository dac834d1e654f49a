/** The requests that `schism try` generates or is given, and the stand-ins that a .env implies. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { clientOf } from '../../sim/frontends/try/client-text.ts';
import { impliedBy } from '../../sim/frontends/try/implied.ts';
import { generateRequests } from '../../sim/frontends/try/openapi.ts';
import { parseRequest } from '../../sim/frontends/try/requests.ts';
import { KEY } from '../../sim/frontends/try/steps.ts';
import { planOf, sentBy } from './sent.ts';
import { slow } from '../helpers/slow.ts';

const posting = (schema: unknown, more = {}) => ({
  openapi: '3.1.0',
  paths: { '/a': { post: { requestBody: { content: { 'application/json': { schema } } } } } },
  ...more,
});

const linesOf = (document: unknown) =>
  generateRequests(document, 1).requests.map(({ method, path, body = '' }) =>
    `${method} ${path} ${body}`.trim(),
  );

test('bodies are valid for the validator that their schema came from', () => {
  const order = z.object({
    id: z.uuid(),
    email: z.email(),
    at: z.iso.datetime(),
    code: z.string().regex(/^[A-Z]{3}-\d{2}$/),
    title: z.string().min(12).max(14),
    short: z.string().max(2),
    price: z.number().gt(0).lt(1),
    count: z.int().min(10).multipleOf(5),
    debt: z.int().negative(),
    state: z.enum(['new', 'paid']).nullable(),
    items: z.array(z.union([z.object({ sku: z.literal(7) }), z.boolean()])).min(2),
    note: z.url().optional(),
  });
  const seeds = [1, 2, 3, 4, 5];
  const all = seeds.flatMap(
    (seed) => generateRequests(posting(z.toJSONSchema(order)), seed).requests,
  );
  expect(all).toHaveLength(15);
  for (const { body = '' } of all) expect(order.safeParse(JSON.parse(body)).error).toBeUndefined();
});

test('references, allOf and cycles are followed, and read-only fields are left out', () => {
  const self = { $ref: '#/components/schemas/a~1b' };
  const node = {
    allOf: [{ required: ['name'], properties: { name: { const: 'x' }, id: { readOnly: true } } }],
    properties: { children: { type: 'array', items: self } },
  };
  for (const line of linesOf(posting(self, { components: { schemas: { 'a/b': node } } }))) {
    expect(line).toMatch(/^POST \/a \{"name":"x"(?!.*"id")/);
  }
});

test('parameters and base paths of OpenAPI 3 and Swagger 2 are used, but no host', () => {
  const id = { in: 'path', name: 'id', schema: { enum: ['a/b'] } };
  const page = {
    in: 'query',
    name: 'page',
    required: true,
    type: 'integer',
    maximum: 1,
    minimum: 1,
  };
  const servers = [{ url: 'https://example.com/{v}/', variables: { v: { default: 'v2' } } }];
  const paths = { '/u/{id}': { parameters: [id], get: { parameters: [page] } } };
  expect(linesOf({ servers, paths })).toEqual(['GET /v2/u/a%2Fb?page=1']);
  const parameters = [{ in: 'formData', name: 'n', required: true, enum: ['a b'] }];
  const swagger = { basePath: '/api', paths: { '/f': { put: { parameters } } } };
  expect(linesOf(swagger)).toEqual(['PUT /api/f n=a+b']);
});

test('the examples beside a schema are sent', () => {
  const json = { schema: { type: 'object' }, example: { sku: 'A-100' } };
  const id = { in: 'path', name: 'id', schema: {}, examples: { a: { value: 'x7' } } };
  const post = { parameters: [id], requestBody: { content: { 'application/json': json } } };
  expect(linesOf({ paths: { '/{id}': { post } } })).toContain('POST /x7 {"sku":"A-100"}');
});

test('operations without requests are named', () => {
  const get = { responses: { 200: { content: { 'text/event-stream': {} } } } };
  const post = { requestBody: { content: { 'multipart/form-data': {} } } };
  expect(generateRequests({ paths: { '/x': { get, post } } }, 1)).toEqual({
    requests: [],
    names: [],
    routes: [],
    operations: 0,
    skipped: ['GET /x (an event stream)', 'POST /x (multipart/form-data)'],
  });
});

slow('no document crashes the generator', () => {
  const keys = `$ref allOf oneOf type enum properties required items minItems maxLength minLength
    minimum maximum multipleOf pattern format example schema name in`.split(/\s+/);
  const words = 'object array integer number string path query header body #/paths ( constructor';
  const values = [fc.constantFrom(...words.split(' ')), fc.double(), fc.constantFrom(null, true)];
  const junk = fc.anything({ key: fc.constantFrom(...keys), values, maxKeys: 6, maxDepth: 3 });
  const property = fc.property(junk, fc.array(junk), (schema, parameters) => {
    const { paths } = posting(schema);
    const document = { servers: [schema], paths: { '/{id}': { ...paths['/a'], parameters } } };
    for (const { path } of generateRequests(document, 1).requests) expect(path).toMatch(/^\//);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test('any text of a request stays text in the client', () => {
  const text = fc.string({ unit: fc.constantFrom(...'\'"`\\\n\r\u2028${}a'.split('')) });
  const property = fc.asyncProperty(text, async (body) => {
    const headers = { [body]: body };
    const request = { method: 'POST', path: `/${body}${KEY}${body}`, headers, body: [body] };
    const source = clientOf(planOf(request), '.');
    expect(await sentBy(source)).toEqual([`/${body}7${body}`, [body], headers]);
  });
  return fc.assert(property, { seed: 1, numRuns: 50 });
});

test('a request is a path, a URL, or a method with a body', () => {
  expect(parseRequest('//a?b')).toEqual({ method: 'GET', path: '//a?b' });
  expect(parseRequest('http://me:pw@api:81/a')).toEqual({
    method: 'GET',
    path: '/a',
    host: 'api',
    port: 81,
  });
  expect(parseRequest('put /a {"b": 1}')).toMatchObject({ method: 'PUT', body: '{"b": 1}' });
  expect(parseRequest('POST /a {b}')).toContain('not valid JSON');
  expect(parseRequest('GET /a b=1')).toContain('has no body');
  expect(parseRequest('orders')).toContain('is no request');
});

test('local addresses are forwarded, and other hosts are replaced', () => {
  const { standIns, env, notes } = impliedBy({
    DATABASE_URL: 'postgresql://me:pw@localhost:5433/shop',
    CACHE: 'rediss://:pw@cache.example.com:6380/2',
    MAIL_HOST: 'mail.example.com',
    MAIL_PORT: '587',
    DB_HOST: 'localhost',
    DB_PORT: '3306',
    DB_USER: 'me',
    MONGO_URI: 'mongodb+srv://me:pw@cluster.example.com/shop',
    QUEUE: 'amqp://localhost',
    HOST: '0.0.0.0',
    FRONTEND_URL: 'http://localhost:5173',
  });
  expect([...standIns]).toEqual([
    ['postgres', ['localhost:5433:5432']],
    ['redis', []],
    ['smtp', []],
    ['mysql', ['localhost:3306']],
    ['mongodb', []],
  ]);
  expect(env).toEqual({
    CACHE: 'redis://redis:6379/2',
    MAIL_HOST: 'smtp',
    MAIL_PORT: '25',
    DB_USER: 'root',
    MONGO_URI: 'mongodb://mongodb:27017/app?w=majority',
  });
  expect(notes).toEqual(['QUEUE: RabbitMQ is not supported']);
});

test('the only driver of a service says which database it has', () => {
  const kinds = (...given: Parameters<typeof impliedBy>) => [
    ...impliedBy(...given).standIns.keys(),
  ];
  expect(kinds({ DB_HOST: 'localhost' }, ['mysql2'])).toEqual(['mysql']);
  expect(kinds({ DB_HOST: 'localhost' }, ['mysql2', 'pg'])).toEqual(['postgres']);
  expect(kinds({}, ['mongoose'])).toEqual(['mongodb']);
});
