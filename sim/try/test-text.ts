/** The source of the client, and of the test that repeats what `schism try` has run. */
import { testFileText, type TestRunner } from '../test-runner/index.ts';
import type { HttpRequest } from './openapi.ts';
import { READERS, secretSplitter } from './secrets.ts';

interface Load {
  readonly origin: string;
  readonly requests: readonly HttpRequest[];
}

const WIDTH = 100;

/** Users' text stays text: every string is escaped, and no template literal is used. */
function quote(text: string): string {
  const inner = JSON.stringify(text)
    .slice(1, -1)
    .replaceAll(/[\u2028\u2029]/g, (one) => `\\u${one.charCodeAt(0).toString(16)}`);
  const requoted = (one: string) => (one === "'" ? "\\'" : one === '\\"' ? '"' : one);
  return `'${inner.replaceAll(/\\.|'/g, requoted)}'`;
}

const keyOf = (key: string) =>
  key === '__proto__' ? `[${quote(key)}]` : /^[a-z_$][\w$]*$/i.test(key) ? key : quote(key);

/** Plain data as JavaScript, in one line if that is at most `room` long. */
function literal(value: unknown, room: number, write = quote): string {
  if (typeof value === 'string') return write(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((one) => literal(one, Infinity)).join(', ')}]`;
  const line = `{ ${fields(value, Infinity, write).join(', ')} }`;
  return line.length <= room ? line : `{\n${indented(fields(value, room - 2, write))}\n}`;
}

function fields(value: object, room: number, write = quote): string[] {
  return Object.entries(value).map(
    ([key, one]) => `${keyOf(key)}: ${literal(one, room - key.length - 3, write)}`,
  );
}

const indented = (items: readonly string[], by = '  ') =>
  items.map((item) => `${item},`.replaceAll(/^/gm, by)).join('\n');

interface Client {
  /** What runs. It has a secret only if no file has it. */
  readonly source: string;
  /** What a test gets: the same, with `***` for such a secret. */
  readonly shown: string;
}

/** `root`: the folder of the project, as the clients see it. */
export function clientOf(load: Load, root: string): Client {
  const split = secretSplitter(root, quote);
  const withUnread = (unread: (text: string) => string) =>
    clientText(load, (text) => {
      const parts = split(text).filter((one, _, { length }) => one !== '' || length === 1);
      return parts
        .map((one) =>
          typeof one === 'string' ? quote(one) : (one.code ?? quote(unread(one.text))),
        )
        .join(' + ');
    });
  return { source: withUnread(String), shown: withUnread(() => '***') };
}

function clientText({ origin, requests }: Load, write: typeof quote): string {
  const items = requests.map(({ method, path, ...rest }) =>
    literal({ method, url: origin + path, ...rest }, WIDTH - 7, write),
  );
  const uses = (name: string) => items.some((item) => item.includes(`${name}('`));
  const { fileText, envFile } = READERS;
  const readers = uses('envFile') ? [...fileText, ...envFile] : uses('fileText') ? fileText : [];
  return [
    'async client({ pick }) {',
    ...readers.map((line) => `  ${line}`),
    '  const request = pick(',
    indented(items, '    '),
    '  );',
    '  const response = await fetch(request.url, request);',
    '  await response.text();',
    '}',
  ].join('\n');
}

export interface WrittenTest {
  readonly title: string;
  /** What it found, if anything. */
  readonly comment: string | undefined;
  readonly options: object;
}

/** `shared`: the options of `simulate` that all tests have, without the client. */
export function testText(
  runner: TestRunner,
  shared: object,
  client: string,
  tests: readonly WrittenTest[],
  timeoutMs: number,
): string {
  const type = 'compose' in shared ? 'ComposeOptions' : 'SimulateOptions';
  const isTyped = runner.suffix.endsWith('.ts');
  const all = [...fields(shared, WIDTH - 2), client];
  return testFileText(runner, {
    comment: ['Written by `schism try`. Edit `client`, and add `finally` to check your data.'],
    imports: { schism: ['simulate', ...(isTyped ? [`type ${type}`] : [])] },
    declarations: `const service${isTyped ? `: ${type}` : ''} = {\n${indented(all)}\n};`,
    tests: tests.map(({ title, comment, options }) => ({
      title: quote(title),
      ...(comment !== undefined && { comment: comment.replaceAll(/[\s\p{C}]+/gu, ' ') }),
      body: `simulate({\n${indented(['...service', ...fields(options, WIDTH - 4)])}\n})`.split(
        '\n',
      ),
      timeoutMs,
    })),
  });
}
