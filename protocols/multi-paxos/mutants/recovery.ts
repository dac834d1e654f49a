/** Mutants of what a new leader finds in phase 1: Paxos Made Simple §2.2 (P2c) and §3. */
import {
  AGREEMENT,
  INTEGRITY,
  LIVENESS,
  n1Chooses,
  n1Leads,
  type MultiPaxosMutant,
} from './mutant.ts';

/** n3 campaigns with a higher ballot than n1's, and n2 promises it. */
const n3Leads = [
  'fire n3 election',
  'deliver n2<-n3 Prepare',
  'deliver n3<-n2 Promised ballot=1.n3',
];

export const recoveryMutants: readonly MultiPaxosMutant[] = [
  {
    id: 'paxos-p1-ignores-accepted',
    description: 'A new leader proposes its own values and ignores those reported in phase 1.',
    violates: [INTEGRITY, AGREEMENT],
    needs: [],
    minNodes: 3,
    sources: ['Paxos Made Simple §2.2, P2c'],
    rules: { adopts: () => false },
    script: { nodes: 3, steps: [...n1Chooses, ...n3Leads, 'request n3 put x 2'] },
  },
  {
    id: 'paxos-p1-any-accepted',
    description:
      'A new leader adopts the first reported value instead of the one with the highest ballot.',
    violates: [INTEGRITY, AGREEMENT],
    needs: ['reorder'],
    minNodes: 3,
    sources: ['Paxos Made Simple §2.2, P2c', 'Michael et al., DISC 2017'],
    rules: { adopts: (best) => best === undefined },
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'request n1 put x 1',
        'fire n2 election',
        'deliver n3<-n2 Prepare',
        'deliver n2<-n3 Promised',
        'request n2 put x 2',
        'deliver n3<-n2 Accept',
        'deliver n1<-n2 Prepare',
        'fire n1 election',
        'deliver n2<-n1 Prepare ballot=3.n1',
        'deliver n1<-n2 Promised ballot=3.n1',
      ],
    },
  },
  {
    id: 'paxos-promised-accepted-one-field',
    description:
      'One field holds both the promised and the accepted ballot, so old values look new.',
    violates: [INTEGRITY, AGREEMENT],
    needs: ['reorder', 'partition'],
    minNodes: 3,
    sources: ['CASSANDRA-6023', 'burcuku/explorer-server (cas6023)'],
    rules: { reportedBallot: ({ ballot }, promised) => Math.max(ballot, promised) },
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'request n1 put x 1',
        'fire n2 election',
        'deliver n3<-n2 Prepare',
        'deliver n2<-n3 Promised',
        'request n2 put x 2',
        'deliver n3<-n2 Accept',
        'fire n3 election',
        'deliver n1<-n3 Prepare ballot=3.n3',
        'fire n3 election',
        'deliver n1<-n3 Prepare ballot=4.n3',
        'deliver n3<-n1 Promised ballot=4.n3',
      ],
    },
  },
  {
    id: 'paxos-gap-filled-blindly',
    description:
      "Phase 1 covers only slots after the proposer's last accepted one, so earlier gaps are " +
      'filled blindly.',
    violates: [INTEGRITY, AGREEMENT],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Paxos Made Simple §3'],
    rules: { firstSlotAsked: ({ decided, accepted }) => Math.max(decided, accepted.last) + 1 },
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'request n1 put x 1',
        'request n1 put x 2',
        'deliver n2<-n1 Accept ballot=1.n1 slot=1',
        'deliver n3<-n1 Accept ballot=1.n1 slot=2',
        'fire n3 election',
        'deliver n2<-n3 Prepare',
        'deliver n3<-n2 Promised',
        'request n3 put x 3',
      ],
    },
  },
  {
    id: 'paxos-gap-not-filled',
    description: 'A new leader does not fill the gaps in the log.',
    violates: [LIVENESS],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Paxos Made Simple §3', 'dslabs, handling of logs with holes'],
    rules: { fillsGaps: false },
  },
  {
    id: 'paxos-log-merge-offset',
    description:
      'Reported proposals are merged by their position in the list instead of their slot.',
    violates: ['multi-paxos/validity', INTEGRITY, AGREEMENT],
    needs: [],
    minNodes: 3,
    sources: ['Cjen1/OCons PR#21 (found by Jepsen)'],
    rules: { slotOfReport: (_report, first, nth) => first + nth },
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'request n1 put x 1',
        'request n1 put x 2',
        'deliver n2<-n1 Accept ballot=1.n1 slot=2',
        'fire n3 election',
        'deliver n2<-n3 Prepare',
        'deliver n3<-n2 Promised ballot=1.n3',
      ],
    },
  },
  {
    id: 'flexible-quorum-disjoint',
    description: 'Phase 1 quorums are too small to always overlap with phase 2 quorums.',
    violates: [INTEGRITY, AGREEMENT],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Howard, Malkhi and Spiegelman, Flexible Paxos, 2016', 'fpaxos/raft.tla'],
    rules: { prepareQuorum: (_options, acceptors) => acceptors - ((acceptors >> 1) + 1) },
    script: { nodes: 3, steps: [...n1Chooses, 'fire n3 election', 'request n3 put x 2'] },
  },
];
