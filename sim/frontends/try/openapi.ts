/** Generates requests for the operations of an OpenAPI 3 or Swagger 2 document. */
import * as fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { fieldsOf, listOf, resolved, Schemas, targetOf, type Fields } from './schemas.ts';

export interface HttpRequest {
  readonly method: string;
  /** With its query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface Generated {
  readonly requests: readonly HttpRequest[];
  /** The operation of each request: `GET /orders/{id}`. */
  readonly names: readonly string[];
  /** The route of each request, with the path of the server. */
  readonly routes: readonly string[];
  /** How many operations have requests. */
  readonly operations: number;
  /** The other operations, each with the reason. */
  readonly skipped: readonly string[];
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];
const FORM = 'application/x-www-form-urlencoded';
/** Each operation gets one request, and up to `MOST_EACH` while all stay below this number. */
const WANTED = 30;
const MOST_EACH = 3;

export function isOpenApi(document: unknown): boolean {
  const { openapi, swagger, paths } = fieldsOf(document);
  return (openapi ?? swagger) !== undefined && Object.keys(fieldsOf(paths)).length > 0;
}

export function generateRequests(document: unknown, seed: number): Generated {
  const skipped: string[] = [];
  const arbitraries = Object.entries(fieldsOf(fieldsOf(document)['paths'])).flatMap(
    ([path, given]) => {
      const item = resolved(given, document);
      return METHODS.filter((method) => method in item && path.startsWith('/')).flatMap((name) => {
        const method = name.toUpperCase();
        const made = operationArbitrary(document, item, fieldsOf(item[name]), { method, path });
        if (typeof made !== 'string') return [{ made, operation: `${method} ${path}` }];
        skipped.push(`${method} ${path} (${made})`);
        return [];
      });
    },
  );
  const each = Math.min(MOST_EACH, Math.max(1, Math.floor(WANTED / arbitraries.length)));
  const all = arbitraries.flatMap(({ made, operation }, i) => {
    const samples = fc.sample(made, { seed: seed + i, numRuns: 2 * each, unbiased: true });
    const distinct = [...new Map(samples.map((one) => [JSON.stringify(one), one])).values()];
    return distinct.slice(0, each).map((request) => ({ request, operation }));
  });
  const [requests, names] = [all.map((one) => one.request), all.map((one) => one.operation)];
  const routes = names.map((name) => basePath(document) + name.replace(/^\w+ /, ''));
  return { requests, names, routes, operations: arbitraries.length, skipped };
}

/** A parameter that takes its value from the answer of another operation. */
export interface Link {
  readonly parameter: string;
  /** `POST /v1/orders` */
  readonly from: string;
  /** The keys that lead to the value in the body of the answer. */
  readonly keys: readonly string[];
}

/** By the name of the operation that they lead to. */
export function linksOf(document: unknown): Map<string, Link[]> {
  const all = Object.entries(fieldsOf(fieldsOf(document)['paths'])).flatMap(([path, item]) =>
    METHODS.map((name) => {
      const operation = resolved(item, document)[name];
      return { path, method: name.toUpperCase(), operation: fieldsOf(operation) };
    }),
  );
  const links = new Map<string, Link[]>();
  for (const { path, method, operation } of all) {
    const given = Object.values(fieldsOf(operation['responses'])).flatMap((response) =>
      Object.values(fieldsOf(resolved(response, document)['links'])),
    );
    for (const { operationId, operationRef, parameters } of given.map((one) =>
      resolved(one, document),
    )) {
      const target = all.find(({ operation: one }) =>
        typeof operationRef === 'string'
          ? one === targetOf(operationRef, document)
          : operationId !== undefined && one['operationId'] === operationId,
      );
      const name = `${target?.method} ${target?.path}`;
      for (const [parameter, value] of Object.entries(fieldsOf(parameters))) {
        const [, pointer] = /^\$response\.body#\/(.+)$/.exec(textOf(value)) ?? [];
        if (pointer === undefined) continue;
        const from = `${method} ${basePath(document)}${path}`;
        const link = {
          parameter: parameter.replace(/^path\./, ''),
          from,
          keys: pointer.split('/'),
        };
        links.set(name, [...(links.get(name) ?? []), link]);
      }
    }
  }
  return links;
}

/** A text if no request can be generated: it says why. */
function operationArbitrary(
  document: unknown,
  item: Fields,
  operation: Fields,
  { method, path }: HttpRequest,
): Arbitrary<HttpRequest> | string {
  const isStream = Object.values(fieldsOf(operation['responses'])).some(
    (response) => 'text/event-stream' in fieldsOf(resolved(response, document)['content']),
  );
  if (isStream) return 'an event stream';
  const declared = [...listOf(item['parameters']), ...listOf(operation['parameters'])];
  const undeclared = [...path.matchAll(/\{([^}]*)\}/g)].map(([, name]) => ({ in: 'path', name }));
  // A later parameter replaces an earlier one of the same name.
  const named = [...undeclared, ...declared]
    .map((one) => resolved(one, document))
    .map((one): Fields => ({ ...one, schema: withExamples(one, one['schema'], document) }))
    .map((one) => [JSON.stringify([one['in'], one['name']]), one] as const);
  const parameters = [...new Map(named).values()];
  const body = method === 'GET' ? null : bodyOf(document, operation, parameters);
  if (body !== null && !/json/.test(body.type) && body.type !== FORM) return body.type;
  const values = (place: string): Arbitrary<Fields> => {
    const own = parameters.filter((one) => one['in'] === place);
    const schema = objectOf(
      place === 'path' ? own.map((one) => ({ ...one, required: true })) : own,
    );
    const wanted = place === 'header' ? requiredOnly(schema) : schema;
    return new Schemas(document).arbitrary(wanted).map(fieldsOf);
  };
  const content = new Schemas(document).arbitrary(body?.schema);
  return fc
    .tuple(values('path'), values('query'), values('header'), content)
    .map(([inPath, query, inHead, value]) => {
      const filled = path.replaceAll(/\{([^}]*)\}/g, (_, name: string) =>
        encodeURIComponent(Buffer.from(textOf(inPath[name])).toString()),
      );
      const search = encoded(styled(query, parameters));
      const headers = {
        ...Object.fromEntries(Object.entries(inHead).flatMap(asHeader)),
        ...(body !== null && { 'content-type': body.type }),
      };
      return {
        method,
        path: `${basePath(document)}${filled}${search && `?${search}`}`,
        ...(Object.keys(headers).length > 0 && { headers }),
        ...(body !== null && {
          body: body.type === FORM ? encoded(fieldsOf(value)) : JSON.stringify(value),
        }),
      };
    });
}

/** Parameters as the properties of one object. In Swagger 2 a parameter is its own schema. */
function objectOf(parameters: readonly Fields[]) {
  const entries = parameters.map(({ name, schema, ...rest }) => [
    textOf(name),
    { ...rest, ...fieldsOf(schema) },
  ]);
  const required = parameters.filter((one) => one['required'] === true);
  return {
    type: 'object',
    properties: Object.fromEntries(entries) as Fields,
    required: required.map(({ name }) => textOf(name)),
  };
}

function requiredOnly(schema: ReturnType<typeof objectOf>): Fields {
  const entries = schema.required.map((name) => [name, schema.properties[name]] as const);
  return { ...schema, properties: Object.fromEntries(entries) };
}

function bodyOf(document: unknown, operation: Fields, parameters: readonly Fields[]) {
  const inBody = parameters.find((one) => one['in'] === 'body');
  if (inBody !== undefined) return { type: 'application/json', schema: inBody['schema'] };
  const inForm = parameters.filter((one) => one['in'] === 'formData');
  if (inForm.some(({ type }) => type === 'file')) return { type: 'multipart/form-data' };
  if (inForm.length > 0) return { type: FORM, schema: objectOf(inForm) };
  const content = fieldsOf(resolved(operation['requestBody'], document)['content']);
  const types = Object.keys(content).filter((one) => /^[ -~]+$/.test(one));
  const type =
    types.find((one) => /json/.test(one)) ?? types.find((one) => one === FORM) ?? types[0];
  if (type === undefined) return null;
  const media = fieldsOf(content[type]);
  return { type, schema: withExamples(media, media['schema'] ?? { type: 'object' }, document) };
}

/** OpenAPI 3 has the examples of a body or a parameter beside its schema. */
function withExamples({ example, examples }: Fields, schema: unknown, document: unknown): unknown {
  const named = Object.values(fieldsOf(examples)).map((one) => resolved(one, document)['value']);
  const all = [example, ...named].filter((one) => one !== undefined);
  return all.length === 0 ? schema : { ...fieldsOf(schema), examples: all };
}

/** Only the path of a server's URL is used: requests always go to the simulated service. */
function basePath(document: unknown): string {
  const { servers, basePath: swagger } = fieldsOf(document);
  const { url = swagger ?? '', variables } = fieldsOf(listOf(servers)[0]);
  const filled = textOf(url).replaceAll(/\{([^}]*)\}/g, (_, name: string) =>
    textOf(fieldsOf(fieldsOf(variables)[name])['default'] ?? ''),
  );
  return URL.parse(filled, 'http://service')?.pathname.match(/^\/.*[^/]/)?.[0] ?? '';
}

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? '1');

/** Objects and lists in a query, as `style` and `explode` of their parameters say. */
function styled(query: Fields, parameters: readonly Fields[]): Fields {
  const pairs = Object.entries(query).flatMap(([name, value]): [string, unknown][] => {
    const { style, explode } = parameters.find((one) => one['name'] === name) ?? {};
    const inner = Object.entries(fieldsOf(value));
    if (style === 'deepObject') return inner.map(([key, one]) => [`${name}[${key}]`, one]);
    if (explode !== false) return inner.length > 0 ? inner : [[name, value]];
    return [[name, (inner.length > 0 ? inner.flat() : [value].flat()).map(textOf).join()]];
  });
  return Object.fromEntries(pairs);
}

function encoded(values: Fields): string {
  const pairs = Object.entries(values).flatMap(([name, value]) =>
    [value].flat().map((one): [string, string] => [name, textOf(one)]),
  );
  return new URLSearchParams(pairs).toString();
}

/** Leaves out what `fetch` would refuse. */
function asHeader([name, value]: [string, unknown]): [string, string][] {
  const isOwn = /^(?:host|connection|content-length|transfer-encoding|expect|upgrade)$/i.test(name);
  return /^[\w-]+$/.test(name) && !isOwn ? [[name, textOf(value).replaceAll(/[^ -~]/g, '')]] : [];
}
