/** Aliases of consistency models, from Adya and Elle. */

/**
 * Lists and registers have no predicate reads, so repeatable read (PL-2.99) equals serializable.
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

/** The canonical name of an isolation level. A keyword loses its colon. */
export function levelNamed(name: string): string {
  const bare = name.replace(/^:/, '');
  return others.get(bare) ?? bare;
}

/** The equivalent levels for operations on a single object. */
const ofObjects: Readonly<Record<string, string>> = {
  'strict-serializable': 'linearizable',
  'strong-session-serializable': 'sequential',
};

/** The canonical name of a level for single operations. An unknown name is returned unchanged. */
export function consistencyNamed(name: string): string {
  return ofObjects[levelNamed(name)] ?? name.replace(/^:/, '');
}
