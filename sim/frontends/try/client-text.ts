/** The source of the client: its login, and a function for each of its flows. */
import { ClientVariables } from './client-variables.ts';
import type { Action, Flow } from './flows.ts';
import { indent, indented, literal, member, quote, template, WIDTH } from './literals.ts';
import type { Piece } from './literals.ts';
import type { Account } from './login.ts';
import { READERS, secretSplitter, type Secret } from './secrets.ts';
import { formFields, isOrder, partsOf, referencesIn, SHARED_KEY } from './steps.ts';
import type { Reference, Step } from './steps.ts';
import type { Headers } from './visitor.ts';

export interface Plan {
  readonly origin: string;
  /** Sent with each request. They may refer to the answer of the login. */
  readonly headers: Headers;
  readonly account: Account | null;
  readonly flows: readonly Flow[];
}

/** `names`: the variables that hold the values of references, by their code. */
type Write = (text: string, names?: ReadonlyMap<string, string>) => string;

/** `root`: the folder of the project, as the clients see it. `variables` learns what they need. */
export function clientOf(plan: Plan, root: string, variables = new ClientVariables()): string {
  const split = secretSplitter(root, quote);
  const readingOf = ({ text, code, variable }: Secret): Piece => {
    if (variable !== undefined) variables.use(variable);
    return { code: code ?? `envSecret(${quote(variables.nameOf(text))})` };
  };
  return clientText(plan, (text, names) => {
    const pieces = partsOf(text).flatMap((part): Piece[] => {
      if (typeof part !== 'string') {
        return isOrder(part) ? [] : [{ code: names?.get(codeOf(part)) ?? codeOf(part) }];
      }
      return split(part).map((one) => (typeof one === 'string' ? one : readingOf(one)));
    });
    return template(pieces.filter((one) => one !== ''));
  });
}

/** With `isCareful`, a value that is missing on the way gives undefined. */
function codeOf([name = '', ...keys]: Reference, isCareful = false): string {
  const careful = (key: string) => member(key).replace(/^\.?/, '?.');
  return name + keys.map((key, i) => (isCareful && i > 0 ? careful(key) : member(key))).join('');
}

const usedIn = (steps: readonly Step[]) =>
  steps.flatMap(({ path, body }) => referencesIn([path, body]));
const stepsOf = ({ actions }: Pick<Flow, 'actions'>) => actions.map(({ step }) => step);

function clientText(plan: Plan, write: Write): string {
  const { origin, headers, account, flows } = plan;
  const headerLines = (isOfLogin: boolean) =>
    Object.entries(headers)
      .filter(([, value]) => referencesIn(value).length > 0 === isOfLogin)
      .map(([name, value]) => `api.headers${member(name)} = ${write(value)};`);
  const names = new Set<string>();
  const written = flows.map((flow) => flowText(flow, names, write));
  const declarations = written.flatMap(({ declaration }) => declaration ?? []);
  const body = [
    `const api = http(${quote(origin)});`,
    ...headerLines(false),
    ...(account === null ? [] : [loginText(account, flows, headerLines(true), write)]),
    ...declarations.map((one) => `\n${one}`),
    (declarations.length > 0 ? '\n' : '') + pickText(written.map(({ choice }) => choice)),
  ].join('\n');
  const uses = (name: string) => new RegExp(`(?<![\\w.])${name}\\(`).test(body);
  const readers = Object.entries(READERS).flatMap(([name, lines]) =>
    uses(name) || (name === 'fileText' && uses('envFile')) ? lines : [],
  );
  const tools = ['http', 'pick', 'unique'].filter(uses).join(', ');
  return `async client({ ${tools} }) {\n${indent([...readers, body].join('\n'))}\n}`;
}

/** Each choice is the name of a function, or an arrow function. */
function pickText(choices: readonly string[]): string {
  const [only = ''] = choices;
  if (choices.length === 1) return `await ${only.startsWith('(') ? only.slice(6) : `${only}()`};`;
  const line = `await pick(${choices.join(', ')})();`;
  const fits = line.length <= WIDTH - 4 && !line.includes('\n');
  return fits ? line : `await pick(\n${indented(choices)}\n)();`;
}

function loginText(account: Account, flows: readonly Flow[], headers: string[], write: Write) {
  const { steps, unique } = account;
  const isUsed = usedIn(flows.flatMap(stepsOf)).some(([name]) => name === 'account');
  const lines = steps.flatMap((step) => {
    const action = { step, how: step === unique ? 'expectOnce' : 'send' } as const;
    if (step.name !== 'login') return [callText('await ', action, write) + ';'];
    return [callText('const login = await ', action, write) + ';', 'if (!login.ok) return false;'];
  });
  const key = usedIn(steps).some(([name]) => name === 'key') ? ['const key = unique();'] : [];
  const body = [...key, ...lines, ...headers, 'return login;'].join('\n');
  return `${isUsed ? 'const account = ' : ''}await api.logIn(async () => {\n${indent(body)}\n});`;
}

const COMMENTS = {
  use: [],
  race: ['// The service refuses this as a duplicate, so it may succeed only once.'],
  keep: ['// What the service has confirmed must still be there after the faults.'],
};

function flowText(flow: Flow, names: Set<string>, plain: Write) {
  const ids = new Map<string, string>();
  const write: Write = (text) => plain(text, ids);
  const { kind, subject, actions } = flow;
  const used = usedIn(stepsOf(flow));
  const hasKey = used.some(([name]) => name === 'key');
  const [first] = actions;
  if (first !== undefined && actions.length === 1 && !hasKey && kind === 'use') {
    return { declaration: null, choice: callText('() => ', first, write) };
  }
  const taken = new Set(actions.map(({ step }) => step.name));
  const lines = actions.flatMap((action) => {
    const { name } = action.step;
    const own = used.filter(([from]) => from === name);
    if (action.how === 'expectStored') return [`api.expectStored(${write(action.step.path)});`];
    if (own.length === 0) return [`${callText('await ', action, write)};`];
    const call = `${callText(`const ${name} = await `, action, write)};`;
    const before = ids.size;
    const reads = own.flatMap((one) => {
      if (isOrder(one) || ids.has(codeOf(one))) return [];
      const field = capitalized(one.at(-1)?.replaceAll(/[\W_]/g, '') ?? '');
      const id = freeName(name + field.replace(capitalized(name), ''), taken);
      ids.set(codeOf(one), id);
      return [`const ${id} = ${codeOf(one, true)};`];
    });
    const lacks = [`${name}.ok`, ...[...ids.values()].slice(before)].map((one) => `!${one}`);
    return [call, ...reads, `if (${lacks.join(' || ')}) return;`];
  });
  const key = kind === 'use' ? `pick(unique(), ${quote(SHARED_KEY)})` : 'unique()';
  const name = freeName(kind + capitalized(subject || 'item'), names);
  const body = [...(hasKey ? [`const key = ${key};`] : []), ...lines].join('\n');
  const declaration = [...COMMENTS[kind], `async function ${name}() {\n${indent(body)}\n}`];
  return { declaration: declaration.join('\n'), choice: name };
}

const capitalized = (word: string) => word.replace(/^./, (one) => one.toUpperCase());

function freeName(stem: string, taken: Set<string>): string {
  let name = stem;
  for (let n = 2; taken.has(name); n++) name = `${stem}${n}`;
  taken.add(name);
  return name;
}

function callText(head: string, { step, how }: Action, write: Write): string {
  const { method, path, body, isForm, headers } = step;
  const isShort = how === 'send' && /^(?:GET|POST|PUT|PATCH|DELETE)$/.test(method);
  const call = isShort ? `${method.toLowerCase()}(` : `${how}(${quote(method)}, `;
  const start = `${head}api.${call}${write(path)}`;
  const last = headers === undefined ? '' : `, ${literal(headers, Infinity, write)}`;
  const room = WIDTH - 10 - start.length - last.length;
  const content =
    isForm === true
      ? `new URLSearchParams(${literal(formFields(body), room - 21, write)})`
      : literal(body, room, write);
  const hasBody = body !== undefined || (last !== '' && !(isShort && method === 'GET'));
  return `${start}${hasBody ? `, ${content}` : ''}${last})`;
}
