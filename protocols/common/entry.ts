/** Helpers for the `entry.ts` files of several protocols. */
import type { Mutant } from '../../sim/engine/index.ts';
import type {
  ClusterFacts,
  MutantEntry,
  OptionProblem,
  ProtocolEntry,
  Timeout,
} from '../../sim/scenario/index.ts';

export { groupOption, keyOption, nodeOption, optionNames } from './entry-names.ts';

/** `options` are those that the mutant sets, in the protocol's own format. */
export function mutantEntry(protocol: string, mutant: Mutant, options: object = {}): MutantEntry {
  const sets = Object.entries(withRange(options))
    // Scenarios have no option `deduplicate`, and to turn it off is the bug itself.
    .filter(([name, value]) => name !== 'deduplicate' && value !== undefined)
    .map(([name, value]): [string, unknown] => [
      name.replaceAll(/[A-Z]/g, '_$&').toLowerCase(),
      value,
    ]);
  const { id, description, violates, needs, minNodes, sources, control, script, remark } = mutant;
  return {
    id,
    protocol,
    description,
    violates,
    needs,
    minNodes,
    sources,
    control: control !== undefined,
    ...(sets.length === 0 ? {} : { sets: Object.fromEntries(sets) }),
    ...(remark === undefined ? {} : { remark }),
    ...(mutant.deep && { deep: true }),
    ...(script === undefined ? {} : { script }),
  };
}

/** A scenario writes both bounds of the election timeout in one option. */
function withRange(options: object): object {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, ...rest }: Record<string, unknown> = {
    ...options,
  };
  if (electionTimeoutMinMs === undefined) return options;
  return { electionTimeoutMs: [electionTimeoutMinMs, electionTimeoutMaxMs], ...rest };
}

/** Validates the options of a Raft group that is embedded in another protocol. */
export function innerProblems(
  raftEntry: ProtocolEntry,
  raft: Readonly<Record<string, unknown>>,
  nodes: number,
): readonly OptionProblem[] {
  const problems = raftEntry.optionProblems?.(raft, nodes, false) ?? [];
  return problems.map(({ option, message }) => ({
    option: 'raft',
    message: `${option}: ${message}`,
  }));
}

/** The timeouts of the Raft groups that are embedded in another protocol. */
export function innerTimeouts(
  raftEntry: ProtocolEntry,
  groups: readonly {
    readonly raft: Readonly<Record<string, unknown>>;
    readonly facts: ClusterFacts;
  }[],
): Timeout[] {
  return groups
    .flatMap(({ raft, facts }) => raftEntry.timeouts?.(raft, facts) ?? [])
    .map((timeout) => ({ ...timeout, option: `raft.${timeout.option}` }));
}

/**
 * The checks that each of the `chosen` mutants names. Many bugs hit a single member on the way to
 * their harm, and a check of that member would hide the harm that the mutant is to show.
 */
export function sparingMutants(
  checks: readonly string[],
  all: readonly Mutant[],
  chosen: readonly string[],
): string[] {
  const active = all.filter(({ id }) => chosen.includes(id));
  return checks.filter((check) => active.every(({ violates }) => violates.includes(check)));
}
