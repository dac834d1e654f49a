/** Reads the requests of a HAR file or of an `.http` file, and turns them into operations. */
import { readFileSync } from 'node:fs';
import { parseDocument } from 'yaml';
import { decodeText, isFile, UsageError } from '../../support/io/index.ts';
import { rememberCredentials } from './given-secrets.ts';
import { sampleOf, type Operation } from './operations.ts';
import { fieldsOf, listOf } from './schemas.ts';
import { jsonIn, leavesOf } from './steps.ts';

interface Recorded {
  readonly method: string;
  readonly url: URL;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: string | undefined;
  /** The recorded answer, if there is one. */
  readonly answer?: unknown;
}

export interface Recording {
  readonly operations: readonly Operation[];
  /** The credentials that its requests carry. */
  readonly headers: Readonly<Record<string, string>>;
  readonly notes: readonly string[];
}

/** The host of a URL that has none. */
const OWN = 'localhost';
/** Stands for a variable whose value the file does not have, such as the id in an answer. */
const UNKNOWN = '9999999';
const ASSET = /\.(?:[cm]?js|css|map|png|jpe?g|gif|svg|ico|webp|woff2?|ttf)$/i;
const CREDENTIAL = /^(?:authorization|(?:x-)?(?:api-?key|(?:auth-|access-)?token))$/;
const OF_BROWSER = new RegExp(
  '^(?:sec-|if-|accept|proxy-|upgrade|x-[cx]srf|(?:host|connection|content-length|expect|te|dnt|' +
    'transfer-encoding|cookie|origin|referer|user-agent|priority|pragma|cache-control|' +
    'keep-alive)$)',
);

/** `hosts`: the names under which the service may have been recorded. Throws a `UsageError`. */
export function readRecording(file: string, hosts: readonly string[]): Recording {
  if (!isFile(file)) throw new UsageError(`--requests: there is no file ${file}`);
  const text = decodeText(readFileSync(file));
  const notes: string[] = [];
  const isHar = /\.(?:har|json)$/i.test(file) || /^\s*\{(?!\{)/.test(text);
  const all = (isHar ? fromHar(text, file) : fromHttpFile(text, file, notes)).filter(
    ({ method, url }) =>
      /^(?:GET|POST|PUT|PATCH|DELETE)$/.test(method) &&
      url.protocol.startsWith('http') &&
      !ASSET.test(url.pathname),
  );
  if (all.length === 0) throw new UsageError(`${file}: there is no request in it`);
  const isLocal = (host: string) => [OWN, '127.0.0.1', '[::1]', ...hosts].includes(host);
  const names = all.map(({ url }) => url.hostname);
  const countOf = (host: string) => names.filter((one) => one === host).length;
  const [busiest] = [...new Set(names)].toSorted((a, b) => countOf(b) - countOf(a));
  const isOwn = (host: string) => (names.some(isLocal) ? isLocal(host) : host === busiest);
  if (!names.some(isLocal)) notes.push(`${file}: the requests to ${busiest} go to the service`);
  for (const host of new Set(names.filter((one) => !isOwn(one)))) {
    notes.push(`${file}: the requests to ${host} are left out`);
  }
  return { ...operationsOf(all.filter(({ url }) => isOwn(url.hostname))), notes };
}

function operationsOf(all: readonly Recorded[]): Omit<Recording, 'notes'> {
  const answered = new Map<string, string>();
  const credentials: Record<string, string> = {};
  const operations = new Map<string, Operation>();
  for (const { method, url, headers: given, body, answer } of all) {
    const headers = given
      .map(([name, value]) => [name.toLowerCase(), value] as const)
      .filter(([name, value]) => /^[\w-]+$/.test(name) && /^[ -~]*$/.test(value))
      .filter(([name, value]) => !OF_BROWSER.test(name) && !value.includes(UNKNOWN));
    Object.assign(credentials, Object.fromEntries(headers.filter(([one]) => CREDENTIAL.test(one))));
    const kept = headers.filter(
      ([name]) => !CREDENTIAL.test(name) && (body !== undefined || name !== 'content-type'),
    );
    const path = (url.pathname + url.search).replaceAll(UNKNOWN, '1');
    const request = { method, path, headers: Object.fromEntries(kept) };
    const content = method === 'GET' ? undefined : body?.replaceAll(UNKNOWN, '1');
    rememberCredentials({ ...request, headers: Object.fromEntries(headers), body: content ?? '' });
    const sample = sampleOf(content === undefined ? request : { ...request, body: content });
    const route = url.pathname.replaceAll(/(?<=\/)[^/]+/g, (segment) => {
      const isId = /^(?:\d+|[\da-f-]{24,})$/i.test(segment);
      return answered.has(segment) || isId ? `{${answered.get(segment) ?? 'id'}}` : segment;
    });
    for (const [keys, value] of leavesOf(answer)) {
      const key = keys.at(-1) ?? '';
      if (/^\w*(?:id|slug|code|key)$/i.test(key)) answered.set(String(value), key);
    }
    const { samples = [] } = operations.get(`${method} ${route}`) ?? {};
    const operation = { method, route, samples: [...samples, sample].slice(0, 3), isStated: true };
    operations.set(`${method} ${route}`, operation);
  }
  return { operations: [...operations.values()], headers: credentials };
}

function fromHar(text: string, file: string): Recorded[] {
  const json = jsonIn(text);
  if (json === undefined) {
    // JSON.parse names no line.
    const line = parseDocument(text, { schema: 'json' }).errors[0]?.linePos?.[0].line;
    throw new UsageError(`${file}${line === undefined ? '' : `:${line}`}: it is not valid JSON`);
  }
  const { entries } = fieldsOf(fieldsOf(json)['log']);
  if (!Array.isArray(entries)) throw new UsageError(`${file}: log.entries: expected a list`);
  const problems: string[] = [];
  const pairs = (list: unknown) =>
    listOf(list)
      .map(fieldsOf)
      .flatMap(({ name, value }): [string, string][] =>
        typeof name === 'string' && typeof value === 'string' ? [[name, value]] : [],
      );
  const all = entries.flatMap((entry, i): Recorded[] => {
    const { request, response } = fieldsOf(entry);
    const { method, url: address, headers, postData } = fieldsOf(request);
    const url = typeof address === 'string' ? URL.parse(address) : null;
    const place = `${file}: log.entries[${i}].request`;
    if (typeof method !== 'string') problems.push(`${place}.method: expected a method such as GET`);
    if (url === null) problems.push(`${place}.url: expected an absolute URL`);
    if (url === null || typeof method !== 'string') return [];
    const { text: sent, params, mimeType } = fieldsOf(postData);
    const form = listOf(params).length > 0 ? String(new URLSearchParams(pairs(params))) : undefined;
    const type: [string, string][] =
      typeof mimeType === 'string' ? [['content-type', mimeType]] : [];
    const { text: received } = fieldsOf(fieldsOf(response)['content']);
    const answer = typeof received === 'string' ? jsonIn(received) : undefined;
    const body = typeof sent === 'string' && sent !== '' ? sent : form;
    return [
      { method: method.toUpperCase(), url, headers: [...type, ...pairs(headers)], body, answer },
    ];
  });
  if (problems.length > 0) throw new UsageError(problems.slice(0, 10).join('\n'));
  return all;
}

const REQUEST_LINE =
  /^(?:([A-Z]+)\s+)?((?:\/|\{\{|https?:\/\/|[\w.-]+[:/]).*?)(?:\s+HTTP\/[\d.]+)?$/;
const MOST_LENGTH = 100_000;

/** The format of the REST Client of VS Code and of the JetBrains IDEs. */
function fromHttpFile(text: string, file: string, notes: string[]): Recorded[] {
  const definitions = [...text.matchAll(/^@([\w.-]+)[ \t]*=(.*)$/gm)];
  const variables = new Map(definitions.map(([, name = '', value = '']) => [name, value.trim()]));
  const expanded = (given: string) => {
    let line = given;
    for (let depth = 0; depth < 5 && line.length < MOST_LENGTH; depth++) {
      line = line.replaceAll(
        /\{\{([^{}]*)\}\}/g,
        (_, name: string) => variables.get(name.trim()) ?? UNKNOWN,
      );
    }
    return line;
  };
  const problems: string[] = [];
  const blocks: (readonly [number, string])[][] = [[]];
  for (const [i, line] of text.split(/\r\n?|\n/).entries()) {
    if (line.startsWith('###')) blocks.push([]);
    else blocks.at(-1)?.push([i + 1, line]);
  }
  const all = blocks.flatMap((block): Recorded[] => {
    const lines = withoutScripts(block).filter(
      ([, line]) => !/^\s*(?:#|\/\/|@[\w.-]+\s*=)/.test(line),
    );
    while (lines[0]?.[1].trim() === '') lines.shift();
    const [number, first] = lines.shift() ?? [];
    if (first === undefined) return [];
    let line = first.trim();
    while (/^\s*[?&]/.test(lines[0]?.[1] ?? '')) line += lines.shift()?.[1].trim();
    const [, method = 'GET', target] = REQUEST_LINE.exec(line) ?? [];
    const address = expanded(target ?? '').replace(
      new RegExp(`^(?:https?://)?${UNKNOWN}[^/]*|^(?=/)`),
      OWN,
    );
    const url =
      target === undefined ? null : URL.parse(address.replace(/^(?!\w+:\/\/)/, 'http://'));
    if (url === null) problems.push(`${file}:${number}: expected a request, such as GET /orders`);
    const end = lines.findIndex(([, one]) => one.trim() === '');
    const headers = lines
      .splice(0, end < 0 ? Infinity : end)
      .flatMap(([at, one]): [string, string][] => {
        const [, name, value = ''] = /^([\w-]+):(.*)$/.exec(one.trim()) ?? [];
        if (name !== undefined) return [[name, expanded(value.trim())]];
        if (url !== null)
          problems.push(`${file}:${at}: expected a header, or an empty line before the body`);
        return [];
      });
    const body = expanded(
      lines
        .map(([, one]) => one)
        .join('\n')
        .trim(),
    );
    const isUpload = /^<@?\w* \S/m.test(body);
    if (isUpload) notes.push(`${file}:${number}: a request with a body from a file is left out`);
    const isJson = headers.some(
      ([name, value]) => /^content-type$/i.test(name) && /\/json/.test(value),
    );
    if (isJson && body !== '' && !isUpload && jsonIn(body) === undefined) {
      problems.push(
        `${file}:${lines.find(([, one]) => one.trim() !== '')?.[0]}: the body is not valid JSON`,
      );
    }
    return url === null || isUpload ? [] : [{ method, url, headers, body: body || undefined }];
  });
  if (problems.length > 0) throw new UsageError(problems.slice(0, 10).join('\n'));
  return all;
}

/** Scripts and redirections of the output stand around a request. */
function withoutScripts(block: readonly (readonly [number, string])[]) {
  let isScript = false;
  return block.filter(([, line]) => {
    const isPart = isScript || /^[<>] ?\{%|^(?:>>?!?|<>) /.test(line);
    isScript = isPart && (isScript || line.includes('{%')) && !line.includes('%}');
    return !isPart;
  });
}
