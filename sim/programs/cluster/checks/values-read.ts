/**
 * Finds out which values a rule reads, to distinguish a rule that holds from one that is vacuous.
 * To find missing names, the rule is called once more at the end of a run, because proxies at every
 * event would be slow.
 */
import type { RuleResult } from './rule-result.ts';

type Lists = Readonly<Record<string, readonly object[]>>;
type Rule = (programs: never) => unknown;

/** The fields that the rule reads and that are missing, as `program.field`. */
export function valuesMissed(rule: Rule, programs: Lists): string[] {
  const missed = new Set<string>();
  const lists = Object.entries(programs).map(([program, list]) => [
    program,
    list.map((shown) => watched(shown, (field) => missed.add(`${program}.${field}`))),
  ]);
  tryRule(rule, Object.fromEntries(lists) as object);
  return [...missed];
}

/** What the rule reads of a program's list, and not of its members, as `program.name`. */
export function readOfLists(rule: Rule, programs: Lists): string[] {
  const read = new Set<string>();
  const lists = Object.entries(programs).map(([program, list]) => [
    program,
    watched(list, (name) => Number.isNaN(Number(name)) && read.add(`${program}.${name}`)),
  ]);
  tryRule(rule, Object.fromEntries(lists) as object);
  return [...read];
}

/** The fields that the rule reads, each with the `id` of its state. */
export function fieldsRead(
  rule: Rule,
  programs: Readonly<Record<string, readonly { readonly id: string }[]>>,
): [id: string, field: string][] {
  const read: [string, string][] = [];
  const spy = (shown: { readonly id: string }) =>
    new Proxy(shown, {
      get(target, name): unknown {
        if (typeof name === 'string') read.push([shown.id, name]);
        return Reflect.get(target, name);
      },
    });
  const lists = Object.entries(programs).map(([program, list]) => [program, list.map(spy)]);
  tryRule(rule, Object.fromEntries(lists) as object);
  return read;
}

/** The program names that the rule reads and that do not exist. */
export function programsMissed(rule: Rule, programs: Lists): string[] {
  const missed = new Set<string>();
  tryRule(
    rule,
    watched(programs, (name) => missed.add(name)),
  );
  return [...missed];
}

/**
 * `every` is true of an empty list, so a rule would hold just because a program is down. For the
 * programs that `isNeeded` selects, the returned rule fails with a message instead.
 */
export function nonVacuous<Programs extends Lists, Time>(
  rule: (programs: Programs, time: Time) => RuleResult,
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

function watched(object: object, onMissing: (name: string) => void): object {
  return new Proxy(object, {
    get(target, name): unknown {
      if (typeof name === 'string' && name !== 'toJSON' && !(name in target)) onMissing(name);
      return Reflect.get(target, name);
    },
  });
}

function tryRule(rule: Rule, programs: object): void {
  try {
    rule(programs as never);
  } catch {
    // The run itself reports a rule that throws.
  }
}
