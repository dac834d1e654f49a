/** Reads an OpenAPI document with the files that it refers to, and finds its mistakes. */
import { readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { parse } from 'yaml';
import { decodeText, isFile, UsageError } from '../../support/io/index.ts';
import { isOpenApi } from './openapi.ts';
import { fieldsOf, targetOf, TYPES } from './schemas.ts';
import { jsonIn } from './steps.ts';

/** Where Fastify, NestJS, Hono and Express projects usually serve their document. */
export const DOCUMENT_PATHS = `/openapi.json /documentation/json /docs/json /docs-json /api-json
  /api/docs-json /api-docs-json /swagger-json /swagger.json /api-docs.json /api/openapi.json
  /openapi.yaml /openapi /doc`.split(/\s+/);

/** The default refuses a document that uses one anchor a hundred times. */
const parsed = (text: string): unknown =>
  jsonIn(text) ?? parse(text, { logLevel: 'error', merge: true, maxAliasCount: 10_000 });

/** Null unless the body of an answer is an OpenAPI document. */
export function documentIn(body: unknown): unknown {
  try {
    const document = typeof body === 'string' ? parsed(body) : body;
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

function readFile(file: string): unknown {
  try {
    return parsed(decodeText(readFileSync(file)));
  } catch (error) {
    const { message, linePos } = error as Error & { linePos?: readonly { line: number }[] };
    const line = linePos?.[0] === undefined ? '' : `:${linePos[0].line}`;
    throw new UsageError(`${file}${line}: ${message.replace(/ at line .*/s, '')}`);
  }
}

/** The key under which a document holds the other files, so that all references are local. */
const FILES = 'x-schism-files';

type Visit = (fields: Record<string, unknown>, place: string) => void;

/** Visits each object once. Examples are data, so they are passed over. */
function walk(value: unknown, visit: Visit, keys: string[] = [], seen = new Set<unknown>()): void {
  if (typeof value !== 'object' || value === null || seen.has(value) || keys.length > 100) return;
  seen.add(value);
  const isNames = keys.at(-1) === 'properties';
  if (!Array.isArray(value) && !isNames) visit(value as Record<string, unknown>, keys.join('.'));
  for (const [key, one] of Object.entries(value)) {
    const isData = /^(?:example|value|default|enum|const|x-.*)$/.test(key) && !isNames;
    if (!isData && !(key === 'examples' && Array.isArray(one)))
      walk(one, visit, [...keys, key], seen);
  }
}

/** `problems` leave a part of it unusable. Throws a `UsageError` if it cannot be read at all. */
export function readDocument(main: string): { document: unknown; problems: string[] } {
  if (!isFile(main)) throw new UsageError(`--openapi: there is no file ${main}`);
  const files = new Map([[join(main), readFile(main)]]);
  const problems: string[] = [];
  // The loop also visits the files that it adds.
  for (const [file, content] of files) {
    walk(content, (fields, place) => {
      const { $ref } = fields;
      if (typeof $ref !== 'string') return;
      const [name = '', pointer = ''] = $ref.split('#');
      const target = name === '' ? file : join(dirname(file), name);
      const at = `${file}: ${place}: $ref ${$ref}`;
      if (/^(?:\w+:|\/\/)/.test(name)) problems.push(`${at} names a host; save that file here`);
      else if (!isFile(target)) problems.push(`${at}: there is no file ${target}`);
      else {
        if (!files.has(target)) files.set(target, readFile(target));
        if (targetOf(`#${pointer}`, files.get(target)) === undefined)
          problems.push(`${at} leads nowhere`);
        fields['$ref'] = `#/${FILES}/${[...files.keys()].indexOf(target)}${pointer}`;
      }
    });
    problems.push(...typeProblems(content, file));
  }
  const contents = [...files.values()];
  const root = fieldsOf(contents[0]);
  const { $ref } = fieldsOf(root['paths']);
  const whole = { ...root, [FILES]: contents };
  const document = typeof $ref === 'string' ? { ...whole, paths: targetOf($ref, whole) } : whole;
  if (isOpenApi(document)) return { document, problems };
  throw new UsageError(`${main}: expected an OpenAPI document, with "openapi" and "paths"`);
}

export function typeProblems(document: unknown, name: string): string[] {
  const problems: string[] = [];
  walk(document, ({ type }, place) => {
    if (/security|xml$/i.test(place)) return;
    const unknown = [type].flat().find((one) => typeof one === 'string' && !TYPES.includes(one));
    if (typeof unknown !== 'string') return;
    problems.push(
      `${name}: ${place}: "${unknown}" is no type; write ${TYPES.slice(0, 6).join(', ')}`,
    );
  });
  return problems;
}

/** The headers in which the security schemes of a document expect a key. */
export function keyHeadersOf(document: unknown): string[] {
  const { components, securityDefinitions } = fieldsOf(document);
  return Object.values(fieldsOf(fieldsOf(components)['securitySchemes'] ?? securityDefinitions))
    .map(fieldsOf)
    .filter((scheme) => scheme['type'] === 'apiKey' && scheme['in'] === 'header')
    .map(({ name }) => String(name).toLowerCase())
    .filter((name) => /^[\w-]+$/.test(name));
}
