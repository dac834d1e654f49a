/** What the entries of several protocols share. */
import type { Mutant } from '../../sim/engine/index.ts';
import type { MutantEntry, OptionProblem, ProtocolEntry } from '../../sim/scenario/index.ts';

export function mutantEntry(protocol: string, mutant: Mutant): MutantEntry {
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
    ...(remark === undefined ? {} : { remark }),
    ...(script === undefined ? {} : { script }),
  };
}

/** What is wrong with the options of a Raft that runs inside another protocol. */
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
