/** The rules for how many nodes a failure tolerance needs. They are defined only here. */

export interface ClusterSize {
  readonly nodes: number;
  /** f: how many nodes may fail at a time. */
  readonly failures: number;
  /** Whether nodes may be Byzantine. */
  readonly byzantine: boolean;
}

/** The names and messages of these rules are part of the public API. */
const validationRules = [
  {
    name: 'quorum_possible',
    holds: ({ nodes, failures }: ClusterSize) => nodes >= 2 * failures + 1,
    error: 'Cannot tolerate f failures with fewer than 2f+1 nodes',
  },
  {
    name: 'byzantine_nodes',
    holds: ({ nodes, failures, byzantine }: ClusterSize) => !byzantine || nodes >= 3 * failures + 1,
    error: 'Byzantine tolerance requires 3f+1 nodes',
  },
] as const;

/** A rule that a cluster breaks. */
export interface BrokenRule {
  readonly name: (typeof validationRules)[number]['name'];
  /** The rule's general message. */
  readonly error: string;
  /** The message with the numbers that break it. */
  readonly sentence: string;
}

/** Returns all rules that a cluster breaks, in the order of `validationRules`. */
export function brokenRules(size: ClusterSize): BrokenRule[] {
  return validationRules
    .filter((rule) => !rule.holds(size))
    .map(({ name, error }) => ({
      name,
      error,
      sentence: `${error} (${name}: nodes is ${size.nodes}, f is ${size.failures})`,
    }));
}
