/** Tells a field that a program shows only when something is wrong from a misspelt name. */
import { readFileSync } from 'node:fs';
import type { WorldView } from '../../../engine/index.ts';
import type { ProgramState } from '../protocol.ts';

/** Whether the code of a program can show the field. `name` is `program.field`. */
export function isInCode({ nodes }: WorldView, name: string): boolean {
  return nodes.some(({ state }) => {
    const { program, life } = (state ?? {}) as Partial<ProgramState>;
    const sources = life?.shared?.sources;
    if (sources === undefined || !name.startsWith(`${program}.`)) return false;
    const field = name.slice(`${program}.`.length);
    const paths = sources.observingFiles;
    const key = `${paths.length} ${field}`;
    const answers = known.get(sources) ?? new Map<string, boolean>();
    const answer = answers.get(key) ?? paths.some((path) => setsField(textOf(path), field));
    known.set(sources, answers.set(key, answer));
    return answer;
  });
}

/** By the number of files and the field: a program may load more files as it runs. */
const known = new WeakMap<object, Map<string, boolean>>();

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // The file was removed after it was compiled.
    return '';
  }
}

/** A comment, a variable or a longer name with the same word does not count. */
export function setsField(source: string, field: string): boolean {
  const code = source.replaceAll(/(?:^|\s)\/\/.*|^\s*\/\*[^]*?\*\//gm, '');
  const name = field.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const forms = [
    String.raw`[{,]\s*${name}\s*(?::|\}|,(?=[^()]*?[}:]))`,
    String.raw`\.${name}\s*(?:\+\+|--|(?:[-+|&?]{1,2})?=(?!=))`,
    String.raw`(?:\+\+|--)[\w$.]+\.${name}(?![\w$])`,
    String.raw`["'\x60]${name}["'\x60]`,
  ];
  return new RegExp(forms.join('|')).test(code);
}
