/** Tells a field that a program shows only when something is wrong from a misspelt name. */
import { readFileSync } from 'node:fs';
import type { WorldView } from '../../../engine/index.ts';
import type { Executable } from '../../machine/index.ts';
import { placeOf } from '../phases/processes.ts';
import type { ProgramState } from '../protocol.ts';

/** Whether any version of a program may show the field. `name` is `program.field`. */
export const isInCode = (world: WorldView, name: string): boolean =>
  someVersion(world, name, mayShow);

/** As `isInCode`, but false for a program whose code is unknown. */
export const isInKnownCode = (world: WorldView, name: string): boolean =>
  someVersion(world, name, (version, field) => Boolean(version.shared) && mayShow(version, field));

function someVersion({ nodes }: WorldView, name: string, shows: typeof mayShow): boolean {
  return nodes.some(({ state }) => {
    const { program, life } = (state ?? {}) as Partial<ProgramState>;
    if (life === undefined || !name.startsWith(`${program}.`)) return false;
    const field = name.slice(`${program}.`.length);
    return placeOf(life).spec.versions.some((version) => shows(version, field));
  });
}

function mayShow({ shared, isStandIn, before = [] }: Executable, field: string): boolean {
  // The code of a Linux program is unknown, so nothing says that the name is misspelt.
  if (!shared) return isStandIn !== true;
  const { sources } = shared;
  const paths = sources.observingFiles;
  const key = `${paths.length} ${field}`;
  const answers = known.get(sources) ?? new Map<string, boolean>();
  const answer = answers.get(key) ?? paths.some((path) => setsField(textOf(path), field));
  known.set(sources, answers.set(key, answer));
  return answer || before.some((step) => mayShow(step, field));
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
  const name = RegExp.escape(field);
  const forms = [
    String.raw`[{,]\s*${name}\s*(?::|\}|,(?=[^()]*?[}:]))`,
    String.raw`\.${name}\s*(?:\+\+|--|(?:[-+|&?]{1,2})?=(?!=))`,
    String.raw`(?:\+\+|--)[\w$.]+\.${name}(?![\w$])`,
    String.raw`["'\x60]${name}["'\x60]`,
  ];
  return new RegExp(forms.join('|')).test(code);
}
