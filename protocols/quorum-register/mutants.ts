/** The register's mutants: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { initial } from './messages.ts';
import type { QuorumRegister } from './index.ts';
import { paperRules, switchedRegister, type AllRules } from './switches.ts';

const LINEARIZABLE = 'history/linearizable';
const STORED = 'quorum-register/acknowledged-is-stored';

export const registerMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: 'abd-no-write-back',
    description: 'A read returns a value without first writing it back to a write quorum.',
    violates: [LINEARIZABLE],
    needs: ['clients'],
    minNodes: 3,
    sources: ['ABD §3 (regular, not atomic)', "Cassandra 4.0 with read_repair = 'NONE'"],
    rules: { writesBack: () => false },
  },
  {
    id: 'abd-quorums-do-not-meet',
    description: 'Half of the nodes count as a quorum, so two quorums need not share a node.',
    violates: [STORED, LINEARIZABLE],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['Gifford 1979 (r + w > n)', 'Dynamo (SOSP 2007) with R + W ≤ N'],
    rules: { majority: (nodes) => Math.max(1, Math.floor(nodes / 2)) },
  },
  {
    id: 'abd-first-answer',
    description: 'A read returns the first answer instead of the newest.',
    violates: [LINEARIZABLE],
    needs: ['clients'],
    minNodes: 3,
    sources: ['LS §4, query phase'],
    rules: { readerTakes: () => false },
  },
  {
    id: 'abd-ack-before-fsync',
    description: 'A replica acknowledges a value before it is on its disk.',
    violates: [STORED, LINEARIZABLE],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 1,
    sources: ['Cassandra with commitlog_sync: periodic', 'Redis with appendfsync everysec'],
    rules: { acknowledgementWaitsForDisk: false },
  },
  {
    id: 'abd-replica-goes-back',
    description: 'A replica stores every version that arrives, even if it has a newer one.',
    violates: ['quorum-register/timestamps-grow', LINEARIZABLE],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['LS §4, propagation phase'],
    rules: { replicaTakes: () => true },
  },
  {
    id: 'abd-timestamp-reused',
    description: 'A node forgets its last timestamp and gives two writes the same one.',
    violates: ['quorum-register/one-value-a-timestamp', LINEARIZABLE],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['LS §4 (one operation a process at a time)', 'Jepsen on Cassandra 2.0, 2013'],
    rules: { nextCounter: (newest) => newest + 1 },
  },
  {
    id: 'anti-entropy-hashes-keys',
    description:
      'Anti-entropy hashes only the keys, so replicas with different values appear equal.',
    violates: ['quorum-register/liveness'],
    needs: ['clients', 'anti-entropy', 'quiescence'],
    minNodes: 2,
    sources: ['Dynamo (SOSP 2007) §4.7: leaves are hashes of the values'],
    rules: { fingerprint: (key) => paperRules.fingerprint(key, initial) },
  },
  {
    id: 'abd-known-version-unanswered',
    description: 'A replica ignores a version that it already has, so reads never get a quorum.',
    violates: ['quorum-register/progress'],
    needs: ['clients'],
    minNodes: 2,
    sources: ['LS §4, propagation phase'],
    rules: { acknowledgesKnownVersion: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedRegister(ids: readonly string[]): QuorumRegister {
  return switchedRegister(withMutants<AllRules>(paperRules, registerMutants, ids));
}
