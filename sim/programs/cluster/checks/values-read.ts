/** Finds out which values of programs a rule reads, and keeps it from holding of no instance. */
import { readsOf, type RuleTime, type UserRule } from '../../../rules/index.ts';

type Lists = Readonly<Record<string, readonly { readonly id: string }[]>>;

export interface ValuesRead {
  /** The program names that do not exist. */
  readonly unknownPrograms: string[];
  /** What it reads of a program's list, and not of its members, as `program.name`. */
  readonly ofLists: string[];
  /** The fields that are missing, as `program.field`. */
  readonly missing: string[];
  /** All fields, each with the `id` of its instance. */
  readonly fields: [id: string, field: string][];
}

export function valuesRead({ call }: UserRule, programs: Lists, time: RuleTime): ValuesRead {
  const found: ValuesRead = { unknownPrograms: [], ofLists: [], missing: [], fields: [] };
  const byDepth = [found.unknownPrograms, found.ofLists, found.missing];
  for (const { owner, path, depth, name } of readsOf(call, programs, time, 0)) {
    const missed = byDepth[depth];
    if (typeof name !== 'string' || missed === undefined) continue;
    if (missed === found.missing) found.fields.push([(owner as { id: string }).id, name]);
    const isIndex = missed === found.ofLists && !Number.isNaN(Number(name));
    if (name in owner || name === 'toJSON' || isIndex) continue;
    const full = depth === 0 ? name : `${path.replace('[]', '')}.${name}`;
    if (!missed.includes(full)) missed.push(full);
  }
  return found;
}

/**
 * `every` is true of an empty list, so a rule would hold just because a program is down. For the
 * programs that `isNeeded` selects, the returned rule fails with a message instead.
 */
export function nonVacuous<Programs extends Lists, Time>(
  rule: (programs: Programs, time: Time) => unknown,
  isNeeded: (program: string) => boolean,
): typeof rule {
  return (programs, time) => {
    const absent: string[] = [];
    for (const [program, list] of Object.entries(programs)) {
      if (list.length > 0 || !isNeeded(program)) continue;
      Object.defineProperty(list, 'every', { value: () => absent.push(program) > 0 });
    }
    const result = rule(programs, time);
    return result === true && absent.length > 0 ? `${absent[0]} is not running` : result;
  };
}
