/** Scenarios of four lines, as a user begins: none of them may be accused by a search. */
import { subject, type Subject, type SubjectInput } from '../../sim/run/subject.ts';
import { catalogue } from '../../sim/registry/catalogue.ts';

/** What a scenario says beside its protocol. */
export type Words = Omit<SubjectInput, 'protocol' | 'cluster_config'> & { readonly nodes?: number };

export const protocols: readonly string[] = [...catalogue.protocols.keys()];

/** Three nodes where nothing else is needed. */
const usualNodes: Readonly<Record<string, number>> = { pbft: 4, 'two-generals': 2 };

export function cleanProtocol(protocol: string, words: Words = {}): Subject {
  const { nodes = usualNodes[protocol] ?? 3, ...rest } = words;
  return subject({ protocol, cluster_config: { nodes }, workload: { clients: 2 }, ...rest });
}
