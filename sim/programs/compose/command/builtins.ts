/** The commands that a shell carries out itself. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFile, isFolder, rememberSecretFile } from '../../../support/io/index.ts';
import { readText } from '../findings.ts';
import type { Frame, Shell } from './state.ts';
import { CommandError, expectKnown, splitWords, unknownIn } from './words.ts';

/** Whether the command succeeds; null if it is no builtin. */
export function builtin(words: readonly string[], frame: Frame, shell: Shell): boolean | null {
  const [name, ...args] = words;
  const [first = ''] = args;
  const places = (path: string) => shell.locate(resolve(frame.cwd, path));
  switch (name) {
    case 'cd':
      frame.cwd = resolve(frame.cwd, first);
      return true;
    case 'set':
      if (first === '--') frame.params = [frame.params[0] ?? 'sh', ...args.slice(1)];
      for (const [, sign, letters = ''] of args.join(' ').matchAll(/(?<!\S)([-+])(o \w+|\w+)/g)) {
        if (/^o errexit|^\w*e\w*$/.test(letters)) frame.stopsOnError = sign === '-';
        if (/^o allexport|^\w*a\w*$/.test(letters)) frame.exportsAll = sign === '-';
      }
      return true;
    case 'shift':
      frame.params = frame.params.toSpliced(1, Number(first || 1));
      return true;
    case 'export':
    case 'local':
    case 'readonly':
      for (const word of args.flatMap((one) => assignmentsIn(one, frame, shell))) {
        const [, variable = word, value] = /^(\w+)=(.*)$/s.exec(word) ?? [];
        if (value !== undefined) frame.assign(variable, value);
        if (name === 'export') frame.local.delete(variable);
      }
      return true;
    case 'unset':
      frame.env = Object.fromEntries(Object.entries(frame.env).filter(([k]) => !args.includes(k)));
      return true;
    case '.':
    case 'source': {
      const file = places(first).find(isFile);
      if (file === undefined) throw new CommandError(`there is no file ${first}`);
      const before = frame.env;
      const succeeds = shell.nested(() => shell.script(file, frame));
      shell.found.variables.push(...Object.entries(frame.env).filter(([k, v]) => before[k] !== v));
      return succeeds;
    }
    case 'exit':
      frame.leaving = name;
      if (Number(first) > 0) throw new CommandError(`the script ends here with exit ${first}`);
      return true;
    case 'return':
    case 'break':
    case 'continue':
      frame.leaving = name;
      return name !== 'return' || !(Number(first) > 0);
    case 'command':
    case 'which':
      // The image is taken to have the tools that its scripts look for.
      return name === 'which' || first === '-v' || null;
    case '[':
    case 'test':
      return holds(name === '[' ? args.slice(0, -1) : args, places);
    case 'trap':
      return shell.skip(name, []);
    case 'false':
      return false;
    default:
      return /^(?::|true|echo|printf|umask|ulimit|wait|pwd)$/.test(name ?? '') || null;
  }
}

/** `$(cat .env | xargs)`, `$(grep -v '^#' .env | xargs)` and `$(xargs < .env)`. */
const LISTS_FILE = new RegExp(
  [
    /^(?:\$\(|`)\s*(?:cat|e?grep -v ['"]?\^?#['"]?|xargs\s*<)\s*([\w./-]+)\s*/,
    /(?:\|\s*e?grep -v ['"]?\^?#['"]?\s*)?(?:\|\s*xargs\s*)?[)`]$/,
  ]
    .map(({ source }) => source)
    .join(''),
);

/** The words that an argument of `export` stands for. */
function assignmentsIn(word: string, frame: Frame, shell: Shell): string[] {
  const source = /^\w+=/.test(word) ? undefined : unknownIn([word]);
  if (source === undefined) return [word];
  const file = shell.find(LISTS_FILE.exec(source)?.[1] ?? '', frame);
  if (file === undefined) {
    shell.found.notes.add(`\`export ${source}\` is not run, so it sets no variable`);
    return [];
  }
  const text = (readText(file) ?? '').replaceAll(/^#.*/gm, '');
  // xargs removes quotes, and the shell then splits at every space.
  const unquoted = source.includes('xargs') ? (splitWords(text) ?? []).join(' ') : text;
  const words = unquoted.split(/\s+/).filter((one) => /^\w+=/.test(one));
  rememberSecretFile(file);
  shell.found.variables.push(...words.map((one) => one.split(/=(.*)/s, 2) as [string, string]));
  return words;
}

function holds(args: readonly string[], places: (path: string) => string[]): boolean {
  const [first = '', second = '', third = ''] = args;
  if (first === '!' && args.length > 1) return !holds(args.slice(1), places);
  if (!/^-[nz]$/.test(first)) expectKnown(args);
  if (args.length < 2) return first !== '';
  if (args.length === 2) {
    if (first === '-z' || first === '-n') return (second === '') === (first === '-z');
    const exists = first === '-d' ? isFolder : first === '-f' ? isFile : existsSync;
    if (/^-[defrsx]$/.test(first)) return places(second).some((one) => exists(one));
  } else if (args.length === 3) {
    if (/^(?:==?|-eq)$/.test(second)) return first === third;
    if (/^(?:!=|-ne)$/.test(second)) return first !== third;
    if (second === '-gt' || second === '-le')
      return Number(first) > Number(third) === (second === '-gt');
    if (second === '-lt' || second === '-ge')
      return Number(first) < Number(third) === (second === '-lt');
  }
  throw new CommandError("this test needs a real shell: give the service's command as `run`");
}
