/** Finds out which values a rule reads, to tell a rule that holds from one that sees nothing. */

type Lists = Readonly<Record<string, readonly object[]>>;

/**
 * The fields that the rule asks for and does not get, as `program.field`. It is called once more
 * for this, at the end of a run: proxies at every event would slow the search.
 */
export function valuesMissed(rule: (programs: never) => unknown, programs: Lists): string[] {
  const missed = new Set<string>();
  const watched = (program: string, shown: object) =>
    new Proxy(shown, {
      get(target, field): unknown {
        const isMissing = typeof field === 'string' && field !== 'toJSON' && !(field in target);
        if (isMissing) missed.add(`${program}.${field}`);
        return Reflect.get(target, field);
      },
    });
  const lists = Object.entries(programs).map(([program, list]) => [
    program,
    list.map((shown) => watched(program, shown)),
  ]);
  try {
    rule(Object.fromEntries(lists) as never);
  } catch {
    // The run itself has reported a rule that throws; this one only dislikes proxies.
  }
  return [...missed];
}
