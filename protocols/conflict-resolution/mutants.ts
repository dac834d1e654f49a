/** The mutants of conflict resolution: one deliberate, documented bug each. */
import type { Plain } from '../../sim/engine/index.ts';
import { withMutants, type RuleMutant } from '../common/index.ts';
import { tick } from './hybrid-clock.ts';
import { conflictResolution, type ConflictResolution } from './index.ts';
import { paperRules, type ConflictRules } from './rules.ts';
import { replicatedTypes, type TypeName } from './types/index.ts';
import type { LwwState } from './types/lww-register.ts';
import { versionVectors } from './types/version-vector.ts';
import { zero, type Vector } from './vectors.ts';

export interface ConflictMutant extends RuleMutant<ConflictRules> {
  /** The data type that exposes the bug. */
  readonly type: TypeName;
}

const CONVERGES = 'conflict-resolution/strong-convergence';
const GROWS = 'conflict-resolution/knowledge-grows';
const OWN_WRITE = 'conflict-resolution/own-write-wins';
const UNSEEN_STAYS = 'conflict-resolution/unseen-stays';

export const conflictMutants: readonly ConflictMutant[] = [
  {
    id: 'lww-clock-skew',
    description:
      "A write is timestamped by its node's physical clock, which may be behind the version " +
      'that it overwrites.',
    violates: [OWN_WRITE],
    needs: ['clients', 'clock'],
    minNodes: 2,
    sources: ['Jepsen on Cassandra 2.0, 2013', 'Kulkarni et al. 2014, §1'],
    type: 'lww-register',
    rules: { ticks: (_kind, clock, nowUs) => tick('physical', clock, nowUs) },
  },
  {
    id: 'lww-tie-drop',
    description: 'If two versions have the same timestamp, each replica keeps its own.',
    violates: [CONVERGES],
    needs: ['clients'],
    minNodes: 2,
    sources: ['Jepsen on Cassandra 2.0, 2013 (CASSANDRA-6123)'],
    type: 'lww-register',
    rules: {
      merges: (_type, own, arriving) => keepOwnOfTies(own as LwwState, arriving as LwwState),
    },
  },
  {
    id: 'tombstone-gc-resurrection',
    description:
      'A tombstone is dropped before all replicas have it, so the deleted value comes back.',
    violates: [GROWS],
    needs: ['clients', 'deletes', 'partition'],
    minNodes: 2,
    sources: ['Cassandra documentation, gc_grace_seconds', 'CASSANDRA-3510 (family)'],
    type: 'lww-register',
    rules: { forgetsTombstones: true },
    script: { nodes: 2, steps: ['request n1 put x 1', 'request n1 delete x', 'fire n1 gossip'] },
  },
  {
    id: 'crdt-counter-retry',
    description:
      'A merge adds counts instead of taking their maximum, so a duplicate counts twice.',
    violates: [CONVERGES],
    needs: ['clients', 'counter', 'duplicate'],
    minNodes: 2,
    sources: ['Maelstrom, g-counter workload', 'Jepsen on Cassandra counters, 2013'],
    type: 'g-counter',
    rules: { merges: (_type, own, arriving) => addUp(own, arriving) },
    script: {
      nodes: 2,
      steps: [
        'request n1 add x 1',
        'fire n1 gossip',
        'deliver n2<-n1 Whole',
        'fire n1 gossip',
        'deliver n2<-n1 Whole',
      ],
    },
  },
  {
    id: 'crdt-merge-noncommutative',
    description: 'A received state overwrites the local one instead of merging with it.',
    violates: [CONVERGES],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['Maelstrom, g-set and pn-counter workloads', 'Shapiro et al. 2011, §2.3'],
    type: 'or-set',
    rules: { merges: (_type, _own, arriving) => arriving },
  },
  {
    id: 'version-vector-per-server',
    description:
      'Version vectors have one entry per server, so a write appears to have seen versions ' +
      'that its client had not.',
    violates: [UNSEEN_STAYS],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Preguiça et al., PODC 2012', 'Riak before 2.0'],
    type: 'version-vectors',
    rules: {
      types: {
        ...replicatedTypes,
        'version-vectors': versionVectors(({ node, counter }) => [node, counter]),
      },
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedConflictResolution(ids: readonly string[]): ConflictResolution {
  return conflictResolution(withMutants(paperRules, conflictMutants, ids));
}

function keepOwnOfTies(one: LwwState, other: LwwState): LwwState {
  if (one === null || other === null) return one ?? other;
  return other.timestamp > one.timestamp ? other : one;
}

/** Adds two count vectors, as if they were operations rather than states. */
function addUp(one: Plain, other: Plain): Plain {
  const [own, arriving] = [(one ?? zero) as Vector, (other ?? zero) as Vector];
  const nodes = [...new Set([...Object.keys(own), ...Object.keys(arriving)])];
  const sums = nodes.map((node) => [node, (own[node] ?? 0) + (arriving[node] ?? 0)] as const);
  return Object.fromEntries(sums.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
