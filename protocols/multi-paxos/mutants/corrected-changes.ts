/** Bugs in changes of acceptors, and in catching up. */
import { overrideEffects } from '../../common/index.ts';
import { isProposer } from '../configuration.ts';
import type { MultiPaxos } from '../index.ts';
import { paperRules } from '../rules.ts';
import {
  AGREEMENT,
  LIVENESS,
  n1Chooses,
  n1Leads,
  UNTIL_0_12,
  type MultiPaxosMutant,
} from './mutant.ts';

const CURRENT_ACCEPTORS = 'multi-paxos/current-acceptors-suffice';

const type = 'change-membership';
const sources = [UNTIL_0_12, 'Paxos Made Simple §3, end'];

/** n2 accepts what n1 has proposed in this slot, and n1 learns that it is chosen. */
function chosenIn(slot: number): string[] {
  return [`deliver n2<-n1 Accept slot=${slot}`, `deliver n1<-n2 Accepted slot=${slot}`];
}

/** Each of these acceptors gets a request of n1, and n1 gets its reply. */
function answers(acceptors: readonly string[], request: string, reply: string): string[] {
  return acceptors.flatMap((node) => [
    `deliver ${node}<-n1 ${request}`,
    `deliver n1<-${node} ${reply}`,
  ]);
}

/** Drops the announcements of a node that may lead. */
function withSilentProposers(original: MultiPaxos): MultiPaxos {
  const election: MultiPaxos['onTimer']['election'] = (state, effects, key) => {
    const send: typeof effects.send = (to, message) => {
      const isDropped = message.type === 'CaughtUp' && isProposer(state, effects.self);
      if (!isDropped) effects.send(to, message);
    };
    original.onTimer.election(state, overrideEffects(effects, { send }), key);
  };
  return { ...original, onTimer: { ...original.onTimer, election } };
}

export const correctedChangeMutants: readonly MultiPaxosMutant[] = [
  {
    id: 'paxos-quorums-stop-overlapping',
    description:
      'With only `accept_quorum` set, phase 1 still needs just a majority after acceptors are ' +
      'added.',
    violates: [AGREEMENT, 'multi-paxos/integrity'],
    needs: ['membership', 'partition'],
    minNodes: 3,
    sources: [UNTIL_0_12, 'Howard, Malkhi and Spiegelman, Flexible Paxos, 2016'],
    rules: {
      prepareQuorum: (options, acceptors, first) =>
        paperRules.prepareQuorum({ ...options, acceptQuorum: null }, acceptors, first),
    },
    options: { acceptors: ['n1', 'n2'], acceptQuorum: 1 },
    requests: [{ type, add: 'n3' }],
    script: {
      nodes: 3,
      options: { acceptors: ['n1', 'n2'], accept_quorum: 1, window: 1 },
      steps: [
        ...n1Leads,
        'request n1 change-membership add=n3',
        'request n1 put x 1',
        'deliver n2<-n1 Learn slot=1',
        'fire n2 election',
        'deliver n3<-n2 Prepare',
        'deliver n2<-n3 Promised',
        'request n2 put x 2',
      ],
    },
  },
  {
    id: 'paxos-change-undone',
    description:
      'A change of acceptors takes effect although it was computed before the previous change, ' +
      'which it undoes.',
    violates: ['multi-paxos/change-kept'],
    needs: ['membership', 'reorder'],
    minNodes: 3,
    sources,
    rules: { skipsOutdatedChanges: false },
    requests: [
      { type, remove: 'n3' },
      { type, remove: 'n2' },
    ],
    script: {
      nodes: 3,
      steps: [
        ...n1Leads,
        'request n1 put x 1',
        'request n1 change-membership remove=n3',
        ...chosenIn(2),
        'request n1 change-membership remove=n2',
        ...chosenIn(3),
        ...chosenIn(1),
      ],
    },
  },
  {
    id: 'paxos-change-leaves-no-proposer',
    description:
      'A leader accepts a change after which no acceptor is a learner, so none can lead.',
    violates: [LIVENESS, 'liveness/core-makes-progress'],
    needs: ['membership'],
    minNodes: 2,
    sources,
    rules: { keepsAProposer: false },
    options: { acceptors: ['n1'], learners: ['n1'] },
    requests: [{ type, add: 'n2', remove: 'n1' }],
    script: {
      nodes: 2,
      options: { acceptors: ['n1'], learners: ['n1'], window: 1 },
      steps: [
        'fire n1 election',
        'request n1 change-membership add=n2 remove=n1',
        'run 1s',
        'request n1 put x 1',
        'run 6s',
      ],
    },
  },
  {
    id: 'paxos-acceptors-forgotten',
    description:
      'Only the old acceptors store a change, so after a restart the new ones need the old ones.',
    violates: [CURRENT_ACCEPTORS],
    needs: ['membership', 'crash'],
    minNodes: 2,
    sources,
    rules: { storesHandover: false },
    options: { acceptors: ['n1'] },
    requests: [{ type, add: 'n2', remove: 'n1' }],
    script: {
      nodes: 2,
      options: { acceptors: ['n1'], window: 1 },
      steps: [
        'fire n1 election',
        'request n1 change-membership add=n2 remove=n1',
        'run 1s',
        'crash n1 n2',
        'restart n2',
        'run 6s',
      ],
    },
  },
  {
    id: 'paxos-change-not-announced',
    description:
      'No node tells a proposer of a change that it has missed, so it asks only the old acceptors.',
    violates: [CURRENT_ACCEPTORS],
    needs: ['membership', 'crash'],
    minNodes: 3,
    deep: true,
    sources,
    rules: { announcesChanges: false },
    options: { acceptors: ['n1'], proposers: ['n1', 'n2'] },
    requests: [{ type, add: 'n3', remove: 'n1' }],
    script: {
      nodes: 3,
      options: { acceptors: ['n1'], proposers: ['n1', 'n2'], window: 1 },
      steps: [
        'crash n2',
        'fire n1 election',
        'request n1 change-membership add=n3 remove=n1',
        'run 1s',
        'crash n1',
        'run 1s',
        'restart n2',
        'run 6s',
      ],
    },
  },
  {
    id: 'paxos-stale-rivals-not-told',
    description:
      'A proposer that knows of a change only campaigns. Rivals that have missed the change ' +
      'pre-empt it again and again.',
    violates: [CURRENT_ACCEPTORS],
    needs: ['membership', 'crash', 'partition'],
    minNodes: 4,
    deep: true,
    sources: ['the built-in Multi-Paxos of Schism 0.13.0', 'Paxos Made Simple §2.4; §3, end'],
    wrap: withSilentProposers,
    options: { acceptors: ['n2', 'n3', 'n4'] },
    requests: [{ type, add: 'n1', remove: 'n2' }],
    script: {
      nodes: 8,
      options: { acceptors: ['n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8'] },
      steps: [
        'fire n2 election',
        'run 100ms',
        'partition n6 n7 n8 | n1 n2 n3 n4 n5',
        'request n2 change-membership add=n1 remove=n2',
        'run 300ms',
        // The new acceptors n1, n6, n7 and n8 are a majority. The old ones have none.
        'crash n2 n3 n4 n5',
        'run 1s',
        'heal partitions',
        'run 6s',
      ],
    },
  },
  {
    id: 'paxos-catch-up-from-dead-leader',
    description:
      'A lagging learner keeps asking the last leader, as long as the new one is no further ahead.',
    violates: ['multi-paxos/learners-catch-up'],
    needs: ['crash', 'loss'],
    minNodes: 3,
    deep: true,
    sources: [UNTIL_0_12, 'Paxos Made Simple §2.3'],
    rules: { asksCurrentLeader: false },
    script: {
      nodes: 3,
      steps: [
        ...n1Chooses,
        'deliver n2<-n1 Learn',
        'drop n3<-n1 Learn',
        'fire n1 heartbeat',
        'deliver n3<-n1 Heartbeat decided=1',
        'crash n1',
        'fire n2 election',
        'run 10s',
      ],
    },
  },
  {
    id: 'paxos-leader-fetches-too-long',
    description:
      'A leader that lacks compacted slots asks each node twice, however long that takes, before ' +
      'it steps down.',
    violates: [LIVENESS],
    needs: ['snapshot', 'crash', 'loss'],
    minNodes: 8,
    sources: [UNTIL_0_12, 'Paxos Made Live §5.5'],
    rules: { longestFetchMs: () => Infinity },
    options: { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 150, heartbeatMs: 145 },
    script: {
      nodes: 8,
      latencyMs: 1,
      options: { snapshot_threshold: 1, election_timeout_ms: [150, 150], heartbeat_ms: 145 },
      steps: [
        'fire n1 election',
        ...answers(['n2', 'n3', 'n4', 'n5'], 'Prepare', 'Promised'),
        'request n1 put x 1',
        ...answers(['n2', 'n3', 'n4', 'n5'], 'Accept', 'Accepted'),
        'deliver n2<-n1 Learn',
        ...['n3', 'n4', 'n5', 'n6', 'n7', 'n8'].map((node) => `drop ${node}<-n1 Learn`),
        'crash n1',
        // Only n2 has learned slot 1. It reports the slot as compacted, and then goes too.
        'fire n3 election',
        'deliver n2<-n3 Prepare',
        'deliver n3<-n2 Promised',
        'crash n2',
        'run 3s',
      ],
    },
  },
];
