/**
 * Rules for `quorum_size`: how many nodes, including the first, store a write before it is
 * acknowledged.
 */
import { calculateQuorum } from './cluster.ts';
import type { ValueRule } from './value-rule.ts';
import type { Rationale } from './reason.ts';
import type { Participants } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';
import type { Situation } from './situation.ts';

export function quorumRule(protocol: ProtocolName): ValueRule {
  switch (familyOf(protocol)) {
    case 'leader':
    case 'quorum':
      return majority;
    case 'liars':
      return byzantineQuorum;
    case 'primary':
      return primary[protocol] ?? oneNode;
    case 'ring':
    case 'directory':
    case 'shards':
      return copies;
    case 'snapshots':
    case 'saga':
    case 'everywhere':
      return oneNode;
  }
}

const majority: ValueRule = {
  rule: 'majority',
  source: 'Gifford, SOSP 1979 (n/2 + 1)',
  value: ({ nodes }) => calculateQuorum(nodes),
  because: ({ nodes }) =>
    nodes === 1
      ? 'the only node is its own majority'
      : `any two quorums of ${calculateQuorum(nodes)} out of ${nodes} nodes intersect`,
};

const byzantineQuorum: ValueRule = {
  rule: 'byzantine-quorum',
  source: 'Castro and Liskov, OSDI 1999, §4 (2f+1 of 3f+1)',
  value: ({ failures }) => 2 * failures + 1,
  because: ({ failures: f }) =>
    `any two quorums of ${2 * f + 1} out of ${3 * f + 1} nodes share at least ${f + 1}, so at ` +
    'least one shared node is correct',
};

const copies: ValueRule = {
  rule: 'one-copy-more-than-failures',
  source: 'DeCandia et al., SOSP 2007 (Dynamo), §4.5 (W of N)',
  value: ({ failures }) => failures + 1,
  because: ({ failures, group }) =>
    failures === 0
      ? 'no failure must be tolerated, so each key is stored on 1 node'
      : `each key has ${group} replicas; a write that is stored on ${failures + 1} of them ` +
        `survives the loss of ${failures}`,
};

const primary: Readonly<Partial<Record<ProtocolName, ValueRule>>> = {
  'synchronous-replication': {
    rule: 'wait-for-all',
    source: 'the definition of synchronous replication',
    value: ({ nodes }) => nodes,
    because: ({ nodes }) =>
      nodes === 1
        ? 'the only node stores every write'
        : `a write waits until all ${nodes} nodes, including the primary, have stored it`,
  },
  'semi-synchronous-replication': {
    rule: 'wait-for-f-replicas',
    source: 'MySQL manual, Semisynchronous Replication',
    value: ({ nodes, failures }) => Math.min(nodes, Math.max(1, failures) + 1),
    because: ({ nodes, failures }) =>
      nodes === 1
        ? 'the only node stores every write'
        : `a write is acknowledged once the primary and ${Math.max(1, failures)} of the ` +
          'replicas have stored it',
  },
};

const oneNode: ValueRule = {
  rule: 'answer-at-once',
  source: "the protocol's definition",
  value: () => 1,
  because: () => 'the node that receives a write replies without waiting for other nodes',
};

/** Explains why only some nodes take part. Returns nothing if all do. */
export function spareNodes({ nodes }: Situation, participants: Participants): Rationale[] {
  const { nodes: voters, failures, byzantine } = participants;
  if (nodes === voters) return [];
  const decides = 'quorum_size';
  if (!byzantine) {
    const because =
      `${voters} of the ${nodes} nodes vote, which is enough for f = ${Math.max(1, failures)}; ` +
      'the others are learners and do not slow down commits';
    return [{ rule: 'few-voters', decides, because, source: learners }];
  }
  const most = Math.floor((nodes - 1) / 3);
  const more = most > failures ? `, or raise failure_tolerance to ${most}` : '';
  const because =
    `run the protocol on ${voters} of the ${nodes} nodes${more}: with more than 3f+1 nodes, two ` +
    'quorums of 2f+1 may not share a correct node';
  const source = 'Castro and Liskov, OSDI 1999, §3';
  return [{ rule: 'no-more-than-3f+1', decides, because, source }];
}

/** Each voter adds messages to every commit. Production clusters usually have five to nine. */
const MANY = 9;

/** Suggests fewer voters if there are unusually many. */
export function manyVoters(
  protocol: ProtocolName,
  { nodes: voters, failures }: Participants,
): Rationale[] {
  if (voters <= MANY || !['leader', 'quorum'].includes(familyOf(protocol))) return [];
  const few = Math.min(MANY, 2 * Math.max(1, failures) + 1);
  const because =
    `${voters} voters make every commit expensive; ${few} are enough for f = ` +
    `${Math.floor((few - 1) / 2)}, and the other nodes can be learners`;
  return [{ rule: 'fewer-voters', decides: 'alternative', because, source: learners }];
}

const learners =
  "Ongaro's dissertation, §4.2.1 (learners); Hunt et al., USENIX ATC 2010 (observers)";
