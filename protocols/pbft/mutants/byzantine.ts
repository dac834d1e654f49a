/** Mutants that only a Byzantine replica can expose: Castro and Liskov, §3 and §4.2. */
import type { Vote } from '../messages.ts';
import {
  AGREEMENT,
  COMMITTED,
  committed,
  ONE_ORDER,
  prepared,
  VALIDITY,
  type PbftMutant,
} from './mutant.ts';

/** n1 runs as twins, which assign sequence number 1 to different requests. */
const twinRequests = [
  { twin: ['n1'] },
  'request n1 put x 1',
  { twin: ['n1'] },
  'request n1 put x 2',
];

/** n2 receives the first pre-prepare; n3 and n4 receive the second. */
const bothDelivered = [
  ...twinRequests,
  'deliver n2<-n1 PrePrepare',
  'drop n3<-n1 PrePrepare',
  'drop n4<-n1 PrePrepare',
  'deliver n3<-n1 PrePrepare',
  'deliver n4<-n1 PrePrepare',
];

const equivocation = [
  ...bothDelivered,
  'deliver n2<-n3 Prepare',
  'deliver n3<-n4 Prepare',
  'deliver n4<-n3 Prepare',
  'deliver n2<-n3 Commit',
  'deliver n2<-n4 Commit',
  'deliver n3<-n2 Commit',
  'deliver n3<-n4 Commit',
];

/** Adds a vote, replacing the same replica's earlier one. */
function replaceVote<V extends Vote>(votes: readonly V[], vote: V): readonly V[] {
  return [...votes.filter(({ replica }) => replica !== vote.replica), vote];
}

/** n4, a backup, signs a pre-prepare that assigns a null request to sequence number 1. */
const backupsOrder = {
  type: 'PrePrepare',
  view: 0,
  sequence: 1,
  digest: 'null',
  replica: 'n4',
  signature: { signer: 'n4', tag: -554088042 },
  batch: [],
};

export const byzantineMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-primary-prepare-counted',
    description:
      "The primary's prepare is counted in addition to its pre-prepare, so it votes twice.",
    violates: ['pbft/prepared-unique'],
    needs: ['liar'],
    minNodes: 4,
    sources: ['sawtooth-pbft@180ceed'],
    rules: { isBackupsPrepare: () => true },
    script: {
      nodes: 4,
      liars: ['n1'],
      steps: [
        ...bothDelivered,
        'deliver n3<-n4 Prepare',
        'deliver n1<-n3 Prepare',
        'deliver n1<-n4 Prepare',
        // n1 makes a prepare for n2's `put x 1` from its commit, and signs it.
        { lie: { message: 'n2<-n1 Commit', field: 'type', value: 'Prepare' } },
        { lie: { message: 'n2<-n1 Prepare', field: 'digest', value: 'dfc0afd8ca8922b9' } },
        'deliver n2<-n1 Prepare',
      ],
    },
  },
  {
    id: 'pbft-cert-ignores-digest',
    description: 'Votes are counted by view and sequence number, ignoring their digest.',
    violates: [AGREEMENT],
    needs: ['liar'],
    minNodes: 4,
    sources: ['caojohnny/pbft-java: isCommittedLocal', 'sawtooth-pbft@beb1bc2'],
    rules: { matches: (vote, order) => vote.view === order.view },
    script: { nodes: 4, liars: ['n1'], steps: equivocation },
  },
  {
    id: 'pbft-null-digest',
    description: 'All batches have the same digest.',
    violates: [AGREEMENT],
    needs: ['liar'],
    minNodes: 4,
    sources: ['caojohnny/pbft-java: NoopDigester', 'a ByzzFuzz study: 46 of 420 failures'],
    rules: { digest: () => '' },
    script: { nodes: 4, liars: ['n1'], steps: equivocation },
  },
  {
    id: 'pbft-preprepare-twice',
    description: 'A second pre-prepare for the same view and sequence number replaces the first.',
    violates: [AGREEMENT],
    needs: ['liar'],
    minNodes: 4,
    sources: ['Castro and Liskov §4.2'],
    rules: { isFree: () => true, addVote: replaceVote },
    script: {
      nodes: 4,
      liars: ['n1'],
      steps: [
        ...twinRequests,
        'deliver n2<-n1 PrePrepare',
        'deliver n3<-n1 PrePrepare',
        'deliver n4<-n1 PrePrepare',
        'deliver n2<-n4 Prepare',
        'deliver n3<-n4 Prepare',
        'deliver n4<-n2 Prepare',
        'deliver n4<-n2 Commit',
        'deliver n4<-n3 Commit',
        'deliver n2<-n1 PrePrepare',
        'deliver n3<-n1 PrePrepare',
        'drop n2<-n3 Prepare',
        'drop n3<-n2 Prepare',
        'drop n1<-n2 Prepare',
        'drop n1<-n3 Prepare',
        'deliver n2<-n3 Prepare',
        'deliver n3<-n2 Prepare',
        'deliver n1<-n2 Prepare',
        'deliver n1<-n3 Prepare',
        'drop n2<-n3 Commit',
        'deliver n2<-n3 Commit',
        'deliver n2<-n1 Commit',
      ],
    },
  },
  {
    id: 'pbft-preprepare-any-sender',
    description: 'Any replica may assign sequence numbers, not only the primary.',
    violates: [ONE_ORDER],
    needs: ['liar', 'backup'],
    minNodes: 4,
    sources: ['caojohnny/pbft-java'],
    rules: { comesFromPrimary: () => true },
    script: {
      nodes: 4,
      liars: ['n4'],
      steps: [
        'request n1 put x 1',
        'deliver n4<-n1 PrePrepare',
        { lie: { message: 'n2<-n4 Prepare', how: 'invent', instead: backupsOrder } },
        'deliver n2<-n4 PrePrepare',
      ],
    },
  },
  {
    id: 'pbft-unauthenticated-request',
    description: "Replicas do not verify the client's signature on a request.",
    violates: [VALIDITY],
    needs: ['liar'],
    minNodes: 4,
    sources: ['Castro and Liskov §4.1'],
    rules: { isAuthentic: () => true },
    script: {
      nodes: 4,
      liars: ['n2'],
      steps: [
        'request n2 put x 1',
        { lie: { message: 'n1<-n2 Request', field: 'request.command.value', value: 666 } },
        'deliver n1<-n2 Request',
        ...prepared(0, 'n1', 'n3', 'n4'),
        ...committed(0, 'n1', 'n3', 'n4'),
      ],
    },
  },
  {
    id: 'pbft-signer-vs-relay',
    description: 'Replicas trust the sender named in a vote without verifying its signature.',
    violates: [COMMITTED],
    needs: ['liar'],
    minNodes: 4,
    sources: ['sawtooth-pbft@e7b4ba2'],
    rules: { isVoteAuthentic: () => true },
    script: {
      nodes: 4,
      liars: ['n4'],
      steps: [
        'request n1 put x 1',
        'deliver n2<-n1 PrePrepare',
        'deliver n4<-n1 PrePrepare',
        'deliver n2<-n4 Prepare',
        'deliver n4<-n2 Prepare',
        { lie: { message: 'n2<-n4 Commit', field: 'replica', value: 'n3', also: true } },
        'deliver n2<-n4 Commit',
        'deliver n2<-n4 Commit',
      ],
    },
  },
];
