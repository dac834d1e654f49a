/** Other names of consistency models: Adya's, and those that Elle takes for the same. */

/**
 * On lists and registers every read is of an item and none of a predicate: there repeatable read
 * (PL-2.99) is serializable.
 */
const byModel: Readonly<Record<string, readonly string[]>> = {
  'read-uncommitted': ['PL-1'],
  'read-committed': ['PL-2'],
  'cursor-stability': ['PL-CS'],
  'monotonic-view': ['PL-2L'],
  'monotonic-snapshot-read': ['PL-MSR'],
  'consistent-view': ['PL-2+'],
  'forward-consistent-view': ['PL-FCV'],
  'snapshot-isolation': ['PL-SI'],
  'update-serializable': ['PL-3U'],
  serializable: ['PL-3', 'conflict-serializable', 'PL-2.99', 'repeatable-read'],
  'strict-serializable': ['PL-SS', 'strong-serializable'],
  'strong-session-read-uncommitted': ['strong-session-PL-1'],
  'strong-session-read-committed': ['strong-session-PL-2'],
  'strong-read-uncommitted': ['strong-PL-1'],
  'strong-read-committed': ['strong-PL-2'],
};

const others = new Map(
  Object.entries(byModel).flatMap(([model, names]) => names.map((name) => [name, model] as const)),
);

/** The name by which we know a level of transactions; a keyword without its colon. */
export function levelNamed(name: string): string {
  const bare = name.replace(/^:/, '');
  return others.get(bare) ?? bare;
}

/** The same of operations on one object, each a transaction of its own. */
const ofObjects: Readonly<Record<string, string>> = {
  'strict-serializable': 'linearizable',
  'strong-session-serializable': 'sequential',
};

/** The name by which we know a level of single operations; an unknown name as it is. */
export function consistencyNamed(name: string): string {
  return ofObjects[levelNamed(name)] ?? name.replace(/^:/, '');
}
