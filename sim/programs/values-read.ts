/**
 * Finds out which values a rule reads, to tell a rule that holds from one that sees nothing. The
 * rule is called once more for this, at the end of a run: proxies at every event would be slow.
 */

type Lists = Readonly<Record<string, readonly object[]>>;
type Rule = (programs: never) => unknown;

/** The fields that the rule asks for and does not get, as `program.field`. */
export function valuesMissed(rule: Rule, programs: Lists): string[] {
  const missed = new Set<string>();
  const lists = Object.entries(programs).map(([program, list]) => [
    program,
    list.map((shown) => watched(shown, (field) => missed.add(`${program}.${field}`))),
  ]);
  tryRule(rule, Object.fromEntries(lists) as object);
  return [...missed];
}

/** The names that the rule asks for and that no program has. */
export function programsMissed(rule: Rule, programs: Lists): string[] {
  const missed = new Set<string>();
  tryRule(
    rule,
    watched(programs, (name) => missed.add(name)),
  );
  return [...missed];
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
