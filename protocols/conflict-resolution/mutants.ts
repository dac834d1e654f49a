/** The mutants of conflict resolution: one deliberate, documented bug each. */
import type { ClientProtocol, Plain } from '../../sim/engine/index.ts';
import { clientOf, withMutants, type RuleMutant } from '../common/index.ts';
import type { CarryingState } from './clients.ts';
import { tick } from './hybrid-clock.ts';
import type { ConflictResolution } from './index.ts';
import { conflictResolution, paperRules, type AllRules } from './switches.ts';
import { replicatedTypes, type TypeName } from './types/index.ts';
import { gCounter } from './types/counters.ts';
import { dotOf, storeOf, type DotStore } from './types/dots.ts';
import type { LwwState } from './types/lww-register.ts';
import { mvRegister } from './types/mv-register.ts';
import { orSet } from './types/or-set.ts';
import type { ReplicatedType } from './types/type.ts';
import { versionVectors } from './types/version-vector.ts';
import { sum, zero, type Vector } from './vectors.ts';

export interface ConflictMutant extends RuleMutant<AllRules> {
  /** The data type that exposes the bug. */
  readonly type: TypeName;
  /** Further options that expose it. */
  readonly gossip?: 'delta';
  readonly sessions?: 'causal';
  /** The client, if the bug is there. */
  readonly client?: ReturnType<typeof clientOf>;
}

const CONVERGES = 'conflict-resolution/strong-convergence';
const GROWS = 'conflict-resolution/knowledge-grows';
const OWN_WRITE = 'conflict-resolution/own-write-wins';
const UNSEEN_STAYS = 'conflict-resolution/unseen-stays';
const CAUSAL = 'conflict-resolution/causal';
const KEEPS_CONCURRENT = 'conflict-resolution/concurrent-updates';

export const CONTEXT_AT_REPLICA = 'context-kept-by-replica';

/** The client keeps and sends no context, so a replica treats its requests like scripted ones. */
export function withoutContexts(client: ClientProtocol): ClientProtocol {
  return {
    ...client,
    start(options, effects) {
      const state = client.start(options, effects);
      delete (state as Pick<CarryingState, 'contexts'>).contexts;
      return state;
    },
  };
}

/** It wraps the handlers and the client from outside. */
function withContextAtReplica(original: ConflictResolution): ConflictResolution {
  const { client } = original;
  return client === undefined ? original : { ...original, client: withoutContexts(client) };
}

/** One count for all nodes, of which a merge keeps the greater. */
const sharedCount: ReplicatedType<Vector> = {
  ...gCounter,
  update(state, command, stamp) {
    const delta = gCounter.update(zero, command, stamp);
    return delta && { all: sum(state) + sum(delta) };
  },
};

/** A deletion also covers the next update of each node that it knows. */
const removingUnseen: ReplicatedType<DotStore> = {
  ...orSet,
  update(state, command, stamp) {
    if (command.type !== 'delete') return orSet.update(state, command, stamp);
    const next = Object.entries(state.context.vector).map(([node, seen]) => dotOf(node, seen + 1));
    return storeOf({}, [...Object.keys(state.dots), ...next, dotOf(stamp.node, stamp.counter)]);
  },
};

/** A read returns only the dots of the current siblings. */
const forgettingPast: ReplicatedType<DotStore> = {
  ...mvRegister,
  contextOf: ({ dots }) => storeOf({}, Object.keys(dots)).context,
};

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
    violates: [CONVERGES, KEEPS_CONCURRENT],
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
    violates: [CONVERGES, KEEPS_CONCURRENT],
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
  {
    id: 'crdt-counter-keeps-greater',
    description:
      'A counter is one number, and a merge keeps the greater, so concurrent adds are lost.',
    violates: [KEEPS_CONCURRENT],
    needs: ['clients', 'counter'],
    minNodes: 2,
    sources: ['Shapiro et al., A comprehensive study of CRDTs, 2011, §3.1.2'],
    type: 'g-counter',
    rules: { types: { ...replicatedTypes, 'g-counter': sharedCount } },
    script: {
      nodes: 2,
      steps: ['request n1 add x 1', 'request n2 add x 1', 'fire n1 gossip', 'deliver n2<-n1 Whole'],
    },
  },
  {
    id: 'crdt-remove-wins',
    description: 'A deletion from a set also removes an add that it had not seen.',
    violates: [KEEPS_CONCURRENT],
    needs: ['clients', 'deletes'],
    minNodes: 2,
    sources: ['Bieniusa et al., An optimized conflict-free replicated set, 2012'],
    type: 'or-set',
    rules: { types: { ...replicatedTypes, 'or-set': removingUnseen } },
  },
  {
    id: 'crdt-retry-applied-again',
    description: 'A replica applies the retry of an update as a new update.',
    violates: ['history/exactly-once'],
    needs: ['clients', 'counter', 'loss'],
    minNodes: 1,
    sources: ['Jepsen on Cassandra counters, 2013'],
    type: 'g-counter',
    rules: { isKnown: () => false },
  },
  {
    id: 'crdt-answers-before-disk',
    description: 'A replica confirms an update before it is on the disk.',
    violates: ['conflict-resolution/durability'],
    needs: ['clients', 'disk', 'crash'],
    minNodes: 1,
    sources: ['Almeida et al. 2018, §6 (the state is durable)'],
    type: 'lww-register',
    rules: { answerWaitsForDisk: false },
  },
  {
    id: 'gossip-ends-at-restart',
    description: 'A restarted replica no longer gossips, so its updates reach no other.',
    violates: ['conflict-resolution/liveness'],
    needs: ['clients', 'crash', 'quiescence'],
    minNodes: 2,
    sources: ['Demers et al., PODC 1987, §1.3 (anti-entropy)'],
    type: 'lww-register',
    rules: { gossipsAfterRestart: false },
  },
  {
    id: 'delta-sent-once',
    description: 'A change is sent only once, so after a loss later changes arrive without it.',
    violates: [CAUSAL],
    needs: ['clients', 'deletes', 'loss', 'quiescence'],
    minNodes: 2,
    sources: ['Almeida et al. 2018, §6 (the causal delta-merging condition)'],
    type: 'lww-register',
    gossip: 'delta',
    sessions: 'causal',
    rules: { awaitsAcknowledgement: false },
  },
  {
    id: 'session-read-moves',
    description: 'After a timeout, a causal session retries its read at another replica.',
    violates: [CAUSAL],
    needs: ['clients', 'counter', 'partition', 'quiescence'],
    minNodes: 2,
    sources: ['Terry et al., PDIS 1994, §3.2 (monotonic reads)'],
    type: 'g-counter',
    sessions: 'causal',
    rules: {},
    client: clientOf({
      begins: 'where it succeeded',
      mayMove: ({ command }) => command.type === 'get',
    }),
  },
  {
    id: CONTEXT_AT_REPLICA,
    description:
      'A replica remembers what it has answered to a read, instead of the client. A write then ' +
      'replaces a sibling whose answer was lost, or keeps one that was read elsewhere.',
    violates: ['conflict-resolution/read-is-replaced'],
    needs: ['clients'],
    minNodes: 1,
    deep: true,
    sources: ['Schism 0.13.0', 'DeCandia et al. 2007, §4.4'],
    type: 'mv-register',
    rules: {},
    script: { nodes: 2, clients: 1, options: { type: 'mv-register' }, steps: ['run 1s'] },
  },
  {
    id: 'context-lacks-its-past',
    description:
      'The context of a read has only the current siblings. A write at a replica that still has ' +
      'an older value keeps that beside the one that has overwritten it.',
    violates: ['conflict-resolution/read-is-replaced'],
    needs: ['clients', 'partition'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.14.0', 'Preguiça et al., PODC 2012'],
    type: 'mv-register',
    rules: { types: { ...replicatedTypes, 'mv-register': forgettingPast } },
    script: {
      nodes: 2,
      clients: 1,
      options: { type: 'mv-register' },
      steps: ['run 500ms', 'partition n1 | n2', 'run 3s'],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedConflictResolution(ids: readonly string[]): ConflictResolution {
  const protocol = conflictResolution(withMutants<AllRules>(paperRules, conflictMutants, ids));
  return ids.includes(CONTEXT_AT_REPLICA) ? withContextAtReplica(protocol) : protocol;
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
