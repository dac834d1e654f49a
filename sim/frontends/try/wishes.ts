/** Reads what the user has asked for: URLs, a login, headers, a document and recordings. */
import { isFile, UsageError } from '../../support/io/index.ts';
import { hint } from '../../scenario/index.ts';
import { findDocumentFile, readDocument } from './documents.ts';
import { rememberCredentials, rememberHeaders } from './given-secrets.ts';
import { sampleOf } from './operations.ts';
import type { App, Project } from './project.ts';
import { readRecording } from './recordings.ts';
import { parseRequest, type GivenRequest } from './requests.ts';
import { KEY, mapLeaves } from './steps.ts';

export interface Wishes {
  readonly service?: string | undefined;
  readonly urls: readonly string[];
  /** A file, or the path at which the service serves the document. */
  readonly openapi?: string | undefined;
  /** HAR files and `.http` files. */
  readonly requests?: readonly string[] | undefined;
  /** Requests that each client sends first. The answer of the last has its credentials. */
  readonly login?: readonly string[] | undefined;
  /** Each is `name: value`. */
  readonly header?: readonly string[] | undefined;
  readonly seed: number;
}

export type Asked = ReturnType<typeof readWishes>;

/** Throws with all mistakes in the wishes, before anything runs. */
export function readWishes({ apps }: Project, wishes: Wishes) {
  const { urls, service, openapi, requests = [], login = [], header = [] } = wishes;
  const problems: string[] = [];
  const attempt = <Value>(read: () => Value): Value[] => {
    try {
      return [read()];
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problems.push(error.message);
      return [];
    }
  };
  const requestsIn = (texts: readonly string[], flag: string) =>
    texts.map(parseRequest).filter((one): one is GivenRequest => {
      if (typeof one === 'string') problems.push(flag + one);
      return typeof one !== 'string';
    });
  const [given, logins] = [requestsIn(urls, ''), requestsIn(login, '--login: ')];
  const headers = header.flatMap((text) => {
    const [, name, value = ''] = /^([\w-]+):[ \t]*([ -~]*)$/.exec(text) ?? [];
    if (name === undefined) problems.push("--header: write a name and a value: 'x-api-key: 123'");
    return name === undefined ? [] : [[name.toLowerCase(), value] as const];
  });
  [...given, ...logins].forEach(rememberCredentials);
  rememberHeaders(headers);
  const names = apps.map(({ name }) => name);
  const hosts = [...given, ...logins].flatMap(({ host }) =>
    /^(?:localhost|127\.0\.0\.1|)$/.test(host ?? '') ? [] : [host ?? ''],
  );
  const wanted = [...new Set([...(service === undefined ? [] : [service]), ...hosts])];
  for (const name of wanted.filter((one) => !names.includes(one))) {
    problems.push(`"${name}" is no service of this project${hint(name, names, 'there are')}`);
  }
  if (wanted.length > 1) problems.push(`name one service at a time, not ${wanted.join(' and ')}`);
  const isServed = openapi?.startsWith('/') === true && !isFile(openapi);
  const file = isServed ? undefined : (openapi ?? findDocumentFile());
  const [read] = file === undefined ? [] : attempt(() => readDocument(file));
  const recordings = requests.flatMap((one) => attempt(() => readRecording(one, names)));
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  // The service at the front has a port, and no other service depends on it.
  const rank = ({ name, ports }: App) =>
    Number(apps.some(({ after }) => after.includes(name))) + 2 * Number(ports.length === 0);
  const candidates = apps
    .filter(({ name }) => wanted.length === 0 || wanted.includes(name))
    .toSorted((a, b) => rank(a) - rank(b));
  const stated = logins.map(sampleOf).map(({ body, ...rest }) => ({
    ...rest,
    body: mapLeaves(body, (_, one) =>
      typeof one === 'string' ? one.replaceAll('{{key}}', KEY) : one,
    ),
  }));
  return {
    given,
    stated,
    headers: Object.fromEntries(headers),
    candidates,
    file,
    read,
    recordings,
  };
}
