/** How many nodes have a write before it is acknowledged, the first included. */
import { calculateQuorum } from './cluster.ts';
import type { ValueRule } from './value-rule.ts';
import type { Reason } from './reason.ts';
import type { Acting } from './groups.ts';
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
  source: 'specification, Debug Checklist (n/2 + 1); Gifford, SOSP 1979',
  value: ({ nodes }) => calculateQuorum(nodes),
  because: ({ nodes }) =>
    nodes === 1
      ? 'the only node is its own majority'
      : `any two sets of ${calculateQuorum(nodes)} of ${nodes} nodes share one that remembers`,
};

const byzantineQuorum: ValueRule = {
  rule: 'byzantine-quorum',
  source: 'Castro and Liskov, OSDI 1999, §4 (2f+1 of 3f+1)',
  value: ({ failures }) => 2 * failures + 1,
  because: ({ failures: f }) =>
    `any two sets of ${2 * f + 1} of ${3 * f + 1} nodes share ${f + 1}, one more than may lie`,
};

const copies: ValueRule = {
  rule: 'one-copy-more-than-failures',
  source: 'specification, validation rules (f of 2f+1); Dynamo §4.5 (W of N)',
  value: ({ failures }) => failures + 1,
  because: ({ failures, group }) =>
    failures === 0
      ? 'no failure has to be survived, so a key is on 1 node'
      : `a key is on ${group} nodes; a write that ${failures + 1} of them have survives the loss ` +
        `of ${failures}`,
};

const primary: Readonly<Partial<Record<ProtocolName, ValueRule>>> = {
  'synchronous-replication': {
    rule: 'wait-for-all',
    source: 'specification, Replication Strategies (write waits for all replicas)',
    value: ({ nodes }) => nodes,
    because: ({ nodes }) =>
      nodes === 1
        ? 'the only node has every write'
        : `a write waits until all ${nodes} nodes have it, the primary included`,
  },
  'semi-synchronous-replication': {
    rule: 'wait-for-f-replicas',
    source: 'specification, Replication Strategies (at least one replica)',
    value: ({ nodes, failures }) => Math.min(nodes, Math.max(1, failures) + 1),
    because: ({ nodes, failures }) =>
      nodes === 1
        ? 'the only node has every write'
        : `the primary and ${Math.max(1, failures)} more have a write when it is acknowledged`,
  },
};

const oneNode: ValueRule = {
  rule: 'answer-at-once',
  source: 'specification, Replication Strategies (write returns after primary)',
  value: () => 1,
  because: () => 'the node that takes a write answers without waiting for another one',
};

/** Why not all nodes take part; none: they do. */
export function spareNodes({ nodes }: Situation, acting: Acting): Reason[] {
  const { nodes: voters, failures, byzantine } = acting;
  if (nodes === voters) return [];
  const decides = 'quorum_size';
  if (!byzantine) {
    const because =
      `${voters} of the ${nodes} nodes vote, as many as it takes to survive ` +
      `${Math.max(1, failures)}; the others learn what was decided, and slow nothing down`;
    return [{ rule: 'few-voters', decides, because, source: learners }];
  }
  const most = Math.floor((nodes - 1) / 3);
  const more = most > failures ? `, or tolerate ${most}` : '';
  const because =
    `run it on ${voters} of the ${nodes} nodes${more}: with more of them sets of 2f+1 need not ` +
    'share an honest node';
  const source = 'Castro and Liskov, OSDI 1999, §3';
  return [{ rule: 'no-more-than-3f+1', decides, because, source }];
}

/** With more voters every commit costs more messages; five to nine are what people run. */
const MANY = 9;

/** What else could be done where more vote than people usually let. */
export function manyVoters(protocol: ProtocolName, { nodes: voters, failures }: Acting): Reason[] {
  if (voters <= MANY || !['leader', 'quorum'].includes(familyOf(protocol))) return [];
  const few = Math.min(MANY, 2 * Math.max(1, failures) + 1);
  const because =
    `${voters} nodes that vote make every commit dear: ${few} of them survive ` +
    `${Math.floor((few - 1) / 2)}, and the others can learn`;
  return [{ rule: 'fewer-voters', decides: 'alternative', because, source: learners }];
}

const learners =
  "Ongaro's dissertation, §4.2.1 (learners); Hunt et al., USENIX ATC 2010 (observers)";
