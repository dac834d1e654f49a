/** A client sends secrets as they are, but its source only says where they are. */
import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import {
  formsOf,
  isFile,
  knownSecrets,
  patternOf,
  leadsOutside,
  relativePath,
} from '../../support/io/index.ts';

/** A secret as it stands in a request. */
export interface Secret {
  readonly text: string;
  /** The expression that gives this text; null if no file of the project has it plainly. */
  readonly code: string | null;
  /** The variable of the project's `.env` that the expression reads. */
  readonly variable?: string | undefined;
}

type Reading = Omit<Secret, 'text'>;

type Quote = (text: string) => string;

/** The lines that `Secret.code` needs. They suit both module systems, and TypeScript too. */
export const READERS = {
  envSecret: ["const envSecret = (name = '') => process.env[name] ?? '';"],
  fileText: [
    "const { readFileSync } = process.getBuiltinModule('node:fs');",
    "const fileText = (file = '') => readFileSync(file, 'utf8').trim();",
  ],
  envFile: [
    "const { parseEnv } = process.getBuiltinModule('node:util');",
    "const envFile = (file = '', name = '') => parseEnv(fileText(file))[name] ?? '';",
  ],
};

/** The expression for each value that a client can read. `root`: the folder that it sees. */
function readable(root: string, quote: Quote): Map<string, Reading> {
  const entries = knownSecrets().files.flatMap((path): [string, Reading][] => {
    const file = relativePath(root, path);
    if (leadsOutside(file) || !isFile(path)) return [];
    // Exactly as the client will read it.
    const text = readFileSync(path, 'utf8').trim();
    const variables = Object.entries(parseEnv(text)).flatMap(
      ([name, value = '']): [string, Reading][] => {
        // Without `.env`, `simulate` takes the environment, or names what is missing.
        const variable = file === '.env' ? name : undefined;
        const code = variable
          ? `envSecret(${quote(name)})`
          : `envFile(${quote(file)}, ${quote(name)})`;
        const password = URL.parse(value)?.password ?? '';
        return [
          [password, { code: `new URL(${code}).password`, variable }],
          [value, { code, variable }],
        ];
      },
    );
    return [...variables, [text, { code: `fileText(${quote(file)})` }]];
  });
  return new Map(entries);
}

/** Returns a function that splits a text into its secrets and what is between them. */
export function secretSplitter(root: string, quote: Quote): (text: string) => (string | Secret)[] {
  const codes = readable(root, quote);
  const all = new Map<string, Reading>();
  for (const value of knownSecrets().values) {
    const { code, variable } = codes.get(value) ?? {};
    const { plain, json, component, form, query, path, uri } = formsOf(value);
    // Where two forms are equal, the later and simpler expression wins.
    const forms = [
      [uri, `encodeURI(${code})`],
      [path, `Object.assign(new URL('http://_'), { pathname: '_' + ${code} }).pathname.slice(2)`],
      [query, `Object.assign(new URL('http://_'), { search: '_' + ${code} }).search.slice(2)`],
      [form, `String(new URLSearchParams({ p: ${code} })).slice(2)`],
      [component, `encodeURIComponent(${code})`],
      [json, `JSON.stringify(${code}).slice(1, -1)`],
      [plain, `${code}`],
    ] as const;
    for (const [text, expression] of forms.filter(([one]) => one !== '')) {
      if (code !== undefined) all.set(text, { code: expression, variable });
      else if (!all.has(text)) all.set(text, { code: null });
    }
  }
  if (all.size === 0) return (text) => [text];
  // `POSTGRES_DB=bookings` counts as a secret too, but not as a path or as the name of a field.
  const patterns = [...all.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map((one) =>
      /^[a-z_]{1,15}$/.test(one) ? `(?<!/)${patternOf(one)}(?!=|":)` : patternOf(one),
    );
  const any = new RegExp(`(${patterns.join('|')})`);
  return (whole) =>
    whole
      .split(any)
      .map((text, i) => (i % 2 === 0 ? text : { text, code: null, ...all.get(text) }));
}
