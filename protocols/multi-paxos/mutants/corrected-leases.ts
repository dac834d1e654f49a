/** Holes in the master lease: Paxos Made Live §5.2. */
import type { NodeId } from '../../../sim/engine/index.ts';
import { LINEARIZABLE, n1Leads, UNTIL_0_12, type MultiPaxosMutant } from './mutant.ts';

const type = 'change-membership';
const sources = [UNTIL_0_12, 'Paxos Made Live §5.2'];

/** The lease outlasts each script, so that no step has to hold back a master's timer. */
const longLease = { reads: 'lease', lease_ms: 5000 };
const twoClients = { nodes: 3, clients: 2, latencyMs: 1 };

/** `leader` confirms a write with the acceptance of one other node. */
function writes(leader: NodeId, acceptor: NodeId, slot: string): string[] {
  return [
    'c1 invoke',
    `deliver ${leader}<-c1 put`,
    `deliver ${acceptor}<-${leader} Accept ${slot}`,
    `deliver ${leader}<-${acceptor} Accepted ${slot}`,
    `deliver c1<-${leader} ok`,
  ];
}

function reads(master: NodeId): string[] {
  return ['c2 invoke', `deliver ${master}<-c2 get`, `deliver c2<-${master} ok`];
}

/** n3 alone grants the lease to `master`, and restarts. */
function n3GrantsAndRestarts(master: NodeId, heartbeat: string): string[] {
  return [
    `deliver n3<-${master} Heartbeat ${heartbeat}`,
    `deliver ${master}<-n3 Granted`,
    'crash n3',
    'restart n3',
  ];
}

function n2LeadsWithN3(ballot: string): string[] {
  return [
    'fire n2 election',
    `deliver n3<-n2 Prepare ballot=${ballot}`,
    `deliver n2<-n3 Promised ballot=${ballot}`,
  ];
}

function n1SendsHeartbeats(count: number): string[] {
  return Array.from({ length: count }, () => 'fire n1 heartbeat');
}

export const correctedLeaseMutants: readonly MultiPaxosMutant[] = [
  {
    id: 'paxos-lease-empty-disk',
    description:
      'An acceptor grants the lease with an empty disk, and takes its restart for a first start.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'crash', 'partition'],
    minNodes: 3,
    sources,
    rules: { writesBeforeGrant: false },
    options: { reads: 'lease' },
    script: {
      ...twoClients,
      seed: 9,
      options: longLease,
      steps: [
        ...n1Leads,
        ...n3GrantsAndRestarts('n1', 'ballot=1.n1'),
        ...n2LeadsWithN3('2.n2'),
        ...writes('n2', 'n3', 'slot=1'),
        ...reads('n1'),
      ],
    },
  },
  {
    id: 'paxos-lease-late-heartbeat',
    description:
      "A restarted acceptor takes the sender of an old leader's late heartbeat for the holder of " +
      'its lease.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'crash', 'partition', 'reorder'],
    minNodes: 3,
    deep: true,
    sources,
    rules: { grantsPromisedAfterRestart: true },
    options: { reads: 'lease' },
    script: {
      ...twoClients,
      seed: 9,
      options: longLease,
      steps: [
        ...n2LeadsWithN3('1.n2'),
        'deliver n1<-n2 Prepare',
        'crash n2',
        'restart n2',
        'fire n2 lease',
        'fire n1 election',
        'deliver n2<-n1 Prepare',
        'deliver n1<-n2 Promised',
        ...n3GrantsAndRestarts('n1', 'ballot=2.n1'),
        'deliver n3<-n2 Heartbeat ballot=1.n2',
        ...n2LeadsWithN3('3.n2'),
        ...writes('n2', 'n3', 'slot=1'),
        ...reads('n1'),
      ],
    },
  },
  {
    id: 'paxos-lease-handed-on',
    description:
      'A restarted acceptor grants the lease to a higher ballot, although its forgotten grant ' +
      'still runs.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'membership', 'crash', 'partition'],
    minNodes: 3,
    sources,
    rules: { grantsHigherAfterRestart: true },
    options: { reads: 'lease', acceptors: ['n1'], proposers: ['n1', 'n2'] },
    requests: [{ type, add: 'n2,n3' }],
    script: {
      ...twoClients,
      seed: 49,
      options: { ...longLease, acceptors: ['n1'], proposers: ['n1', 'n2'], window: 1 },
      steps: [
        'fire n2 election',
        'deliver n1<-n2 Prepare',
        'deliver n2<-n1 Promised',
        'request n2 change-membership add=n2,n3',
        'deliver n1<-n2 Accept',
        'deliver n2<-n1 Accepted',
        'deliver n3<-n2 Prepare',
        'deliver n2<-n3 Promised',
        ...n3GrantsAndRestarts('n2', 'ballot=1.n2'),
        // n1 has not learned the change, so it elects itself as the only acceptor.
        'fire n1 election',
        'deliver n3<-n1 Heartbeat',
        'deliver n3<-n1 Prepare',
        'deliver n1<-n3 Promised',
        ...writes('n1', 'n3', 'slot=2'),
        ...reads('n2'),
      ],
    },
  },
  {
    id: 'paxos-lease-outlives-acceptors',
    description:
      'A master keeps its lease after a change of acceptors, although the new ones have granted ' +
      'nothing.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'membership', 'partition'],
    minNodes: 3,
    sources,
    rules: { recountsGrants: false },
    options: { reads: 'lease', acceptors: ['n1'] },
    requests: [{ type, add: 'n2,n3' }],
    script: {
      ...twoClients,
      seed: 14,
      options: { ...longLease, acceptors: ['n1'], window: 1 },
      steps: [
        'fire n1 election',
        'request n1 change-membership add=n2,n3',
        'deliver n2<-n1 Learn',
        'deliver n2<-n1 Prepare',
        'deliver n1<-n2 Promised',
        ...n2LeadsWithN3('2.n2'),
        ...writes('n2', 'n3', 'slot=2'),
        ...reads('n1'),
      ],
    },
  },
  {
    id: 'paxos-lease-from-own-acceptor',
    description:
      'A leader stays in office although its own acceptor has accepted a higher ballot, and ' +
      'grants itself the lease.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'membership', 'partition', 'reorder'],
    minNodes: 3,
    deep: true,
    sources,
    rules: { yieldsToOwnAcceptor: false },
    options: { reads: 'lease', proposers: ['n1', 'n2', 'n3'] },
    requests: [{ type, remove: 'n2,n3' }],
    script: {
      ...twoClients,
      seed: 5,
      // The lease is shorter than a heartbeat, so n1 answers a Prepare between two of its own.
      options: {
        reads: 'lease',
        lease_ms: 40,
        heartbeat_ms: 1000,
        proposers: ['n1', 'n2', 'n3'],
        window: 1,
      },
      steps: [
        'fire n1 election',
        'fire n1 election',
        'deliver n2<-n1 Prepare ballot=2.n1',
        'deliver n1<-n2 Promised',
        'fire n1 master/1',
        'fire n1 lease',
        ...n2LeadsWithN3('3.n2'),
        // The answer to its first ballot shows n1 a ballot above that of n2.
        'fire n3 election',
        'deliver n3<-n1 Prepare ballot=1.n1',
        'deliver n1<-n3 Rejected',
        'request n2 change-membership remove=n2,n3',
        'deliver n1<-n2 Accept',
        'deliver n2<-n1 Accepted',
        'deliver n1<-n2 Learn',
        'deliver n1<-n2 Prepare',
        'deliver n2<-n1 Promised',
        ...writes('n2', 'n1', 'slot=2'),
        'fire n1 heartbeat',
        ...reads('n1'),
      ],
    },
  },
  {
    id: 'paxos-lease-timer-reused',
    description:
      'A heartbeat restarts the timer of an earlier lease before it has fired, and that lease ' +
      'goes on.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'clocks', 'partition'],
    minNodes: 3,
    deep: true,
    sources,
    rules: { endsLeaseOfReusedTimer: false },
    options: { reads: 'lease', leaseMs: 2000 },
    script: {
      ...twoClients,
      seed: 14,
      // The master has 11 timers for leases of 9,999 ms. Its clock keeps within the drift bound.
      options: { reads: 'lease', lease_ms: 14_999, heartbeat_ms: 1000 },
      steps: [
        { 'clock-drift': { nodes: 'n1', ppm: -200_000 } },
        ...n1Leads,
        'deliver n3<-n1 Heartbeat',
        'deliver n1<-n3 Granted',
        ...n1SendsHeartbeats(6),
        { 'clock-drift': { nodes: 'n1', ppm: 200_000 } },
        ...n1SendsHeartbeats(9),
        'fire n3 lease',
        ...n2LeadsWithN3('2.n2'),
        ...writes('n2', 'n3', 'slot=1'),
        ...reads('n1'),
      ],
    },
  },
];
