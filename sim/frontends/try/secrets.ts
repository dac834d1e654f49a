/** A client sends secrets as they are, but its source only says which file has them. */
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
}

type Quote = (text: string) => string;

/** The lines that `Secret.code` needs. They suit both module systems, and TypeScript too. */
export const READERS = {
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
function readable(root: string, quote: Quote): Map<string, string> {
  const entries = knownSecrets().files.flatMap((path): [string, string][] => {
    const file = relativePath(root, path);
    if (leadsOutside(file) || !isFile(path)) return [];
    // Exactly as the client will read it.
    const text = readFileSync(path, 'utf8').trim();
    const variables = Object.entries(parseEnv(text)).flatMap(([name, value = '']) => {
      const code = `envFile(${quote(file)}, ${quote(name)})`;
      const password = URL.parse(value)?.password ?? '';
      return [
        [password, `new URL(${code}).password`] as [string, string],
        [value, code] as [string, string],
      ];
    });
    return [...variables, [text, `fileText(${quote(file)})`]];
  });
  return new Map(entries);
}

/** Returns a function that splits a text into its secrets and what is between them. */
export function secretSplitter(root: string, quote: Quote): (text: string) => (string | Secret)[] {
  const codes = readable(root, quote);
  const all = new Map<string, string | null>();
  for (const value of knownSecrets().values) {
    const code = codes.get(value);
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
      all.set(text, code === undefined ? (all.get(text) ?? null) : expression);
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
    whole.split(any).map((text, i) => (i % 2 === 0 ? text : { text, code: all.get(text) ?? null }));
}
