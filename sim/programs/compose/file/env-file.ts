/**
 * Env files in the format of Compose. The dotenv package cannot read them: it drops the quotes that
 * decide about substitution, cuts values at any `#`, and skips a bad line in silence.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { isFile, parseDotenv, rememberSecretFile } from '../../../support/io/index.ts';
import { own, readText, shown, type Env, type Findings } from '../findings.ts';
import { substitute } from './substitute.ts';

const NAME = /^\s*(?:export\s+)?([\p{L}\p{N}_.[\]-]+)\s*(?:[=:]|$)/u;
const ESCAPES: Env = { n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' };

/** A name means the variable of `outer`, else that of the file, else that of an `earlier` file. */
export function parseEnvFile(
  text: string,
  outer: Env,
  problem: (line: number, message: string) => void,
  earlier: Env = {},
): Env {
  const values = new Map<string, string>();
  const lines = text.split('\n');
  for (let index = 0; index < lines.length; index++) {
    const [line = '', number] = [lines[index], index + 1];
    if (/^\s*(?:#|$)/.test(line)) continue;
    const [head, name] = NAME.exec(line) ?? [];
    if (head === undefined || name === undefined) {
      // The line itself may hold a secret, so it is not quoted.
      problem(number, 'expected NAME=value, or a comment that begins with #');
      continue;
    }
    const expand = (value: string) =>
      substitute(value, {
        lookUp: (one) => own(outer, one) ?? values.get(one) ?? own(earlier, one),
        problem: (message) => problem(number, message),
      });
    const rest = line.slice(head.length);
    const quote = /^\s*(["'])/.exec(rest)?.[1];
    if (!/[=:]$/.test(head)) {
      const inherited = own(outer, name);
      if (inherited !== undefined) values.set(name, inherited);
    } else if (quote === undefined) values.set(name, expand(rest.replace(/\s#.*/s, '').trim()));
    else {
      const body = quotedIn([rest.trimStart(), ...lines.slice(number)].join('\n'), quote);
      if (body === null) {
        problem(number, `the value of ${name} has no closing ${quote}`);
        continue;
      }
      index += body.split('\n').length - 1;
      const unescaped = body.replaceAll(/\\(.)/gs, (all, sign: string) => ESCAPES[sign] ?? all);
      values.set(name, quote === '"' ? expand(unescaped) : body.replaceAll("\\'", "'"));
    }
  }
  return Object.fromEntries(values);
}

function quotedIn(text: string, quote: string): string | null {
  for (let at = 1; at < text.length; at++) {
    if (text[at] === quote) return text.slice(1, at);
    if (text[at] === '\\') at++;
  }
  return null;
}

/** Null if there is no such file. `isRaw`: values are taken as they stand (`format: raw`). */
export function readEnvFile(
  path: string,
  outer: Env,
  found: Findings,
  { isRaw = false, earlier = {} }: { isRaw?: boolean; earlier?: Env } = {},
): Env | null {
  const text = readText(path);
  if (text === null) return null;
  rememberSecretFile(path);
  const pairs = () => [...text.matchAll(/^([^#=\s]+)=(.*)$/gm)].map((one) => one.slice(1));
  const env = isRaw
    ? (Object.fromEntries(pairs()) as Env)
    : parseEnvFile(
        text,
        outer,
        (line, why) => found.problem(`${shown(path)}:${line}`, why),
        earlier,
      );
  found.variables.push(...Object.entries(env));
  return env;
}

/** A file in the format of dotenv and Node, which substitute nothing. Empty if there is none. */
export function readDotenv(path: string): Env {
  const text = readText(path);
  if (text === null) return {};
  rememberSecretFile(resolve(path));
  return parseDotenv(text);
}

/** Projects commit an example and leave the real file out. */
export function missingEnvFile(path: string): string {
  const name = basename(path);
  const examples = [name, '.env', 'env'].flatMap((stem) =>
    ['.example', '.sample', '.template', '.dist', '-example'].map((ending) => stem + ending),
  );
  const example = examples.map((one) => join(dirname(path), one)).find(isFile);
  const remedy = example === undefined ? 'create it' : `copy ${shown(example)} to it`;
  return `there is no env file ${shown(path)}: ${remedy}`;
}
