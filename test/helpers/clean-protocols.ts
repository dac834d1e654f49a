/** Minimal scenarios of the correct protocols. A search must find no violation in any of them. */
import { subject, type Subject, type SubjectInput } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';

/** The keys of a scenario other than its protocol. */
export type Words = Omit<SubjectInput, 'protocol' | 'cluster_config'> & { readonly nodes?: number };

export const protocols: readonly string[] = [...catalogue.protocols.keys()];

/** Protocols that need a cluster size other than three. */
const usualNodes: Readonly<Record<string, number>> = { pbft: 4, 'two-generals': 2 };

export function cleanProtocol(protocol: string, words: Words = {}): Subject {
  const { nodes = usualNodes[protocol] ?? 3, ...rest } = words;
  return subject({ protocol, cluster_config: { nodes }, workload: { clients: 2 }, ...rest });
}
