/**
 * Schedules that end in two conflicting values, for the bugs whose harm a short search may miss.
 * The mutants' own scripts stop earlier, at the first broken invariant.
 */
import type { MutantEntry } from '../../../scenario/index.ts';

type Steps = readonly (string | object)[];

const toEach = (from: string, what: string, ...to: string[]): Steps =>
  to.map((node) => `deliver ${node}<-${from} ${what}`);
const fromEach = (to: string, what: string, ...from: string[]): Steps =>
  from.map((node) => `deliver ${to}<-${node} ${what}`);
const reboot = (node: string): Steps => [`crash ${node}`, `restart ${node}`];
const askN2 = (node: string, what: string): Steps => [
  `deliver n2<-${node} ${what}`,
  `deliver ${node}<-n2 ${what}Reply`,
];

const leads = (node: string, ...acceptors: string[]): Steps => [
  `fire ${node} election`,
  ...toEach(node, 'Prepare', ...acceptors),
  ...fromEach(node, 'Promised', ...acceptors),
];
const proposes = (node: string, value: number, ...acceptors: string[]): Steps => [
  `request ${node} put x ${value}`,
  ...toEach(node, 'Accept', ...acceptors),
];

const twin = { twin: ['n1'] };
const lie = (type: string, field: string, value: string, also: boolean): object => ({
  lie: { message: `n4<-n1 ${type}`, field, value, ...(also && { also }) },
});
/** PBFT's three phases, until `a` executes. */
const executes = (view: number, primary: string, a: string, b: string): Steps => [
  ...toEach(primary, `PrePrepare view=${view}`, a, b),
  ...toEach(a, `Prepare view=${view}`, primary, b),
  ...toEach(b, `Prepare view=${view}`, primary, a),
  ...fromEach(a, `Commit view=${view}`, primary, b),
];
/** The Byzantine n1 orders x=1 without these replicas, and then gives its number to x=2. */
const equivocates = (others: string): Steps => [
  twin,
  `partition n1 n2 n3 | ${others}`,
  'request n1 put x 1',
  ...executes(0, 'n1', 'n2', 'n3'),
  'heal partitions',
  twin,
  'request n1 put x 2',
];

export const storedHarm: Readonly<Record<string, NonNullable<MutantEntry['script']>>> = {
  'vote-not-persisted': {
    nodes: 3,
    steps: [
      'fire n1 election',
      'fire n3 election',
      ...askN2('n1', 'RequestVote'),
      ...reboot('n2'),
      ...askN2('n3', 'RequestVote'),
      'request n1 put x 1',
      'request n3 put x 2',
      ...['n1', 'n1', 'n3', 'n3'].flatMap((node) => askN2(node, 'AppendEntries')),
    ],
  },
  'paxos-promise-not-persisted': {
    nodes: 3,
    steps: [
      ...leads('n1', 'n2'),
      ...leads('n3', 'n2'),
      ...reboot('n2'),
      ...proposes('n1', 1, 'n2'),
      ...proposes('n3', 2, 'n2'),
    ],
  },
  'paxos-stale-promise': {
    nodes: 3,
    steps: [
      'fire n1 election',
      'deliver n2<-n1 Prepare',
      ...leads('n3', 'n2'),
      ...proposes('n3', 1, 'n2'),
      'fire n1 election',
      'deliver n1<-n2 Promised',
      ...proposes('n1', 2, 'n2'),
    ],
  },
  'paxos-ballot-reuse': {
    nodes: 3,
    steps: [
      'fire n1 election',
      ...toEach('n1', 'Prepare', 'n2', 'n3'),
      'duplicate n1<-n2 Promised',
      'deliver n1<-n2 Promised',
      ...proposes('n1', 1, 'n2', 'n3'),
      'fire n3 election',
      'deliver n1<-n3 Prepare',
      ...reboot('n1'),
      'fire n1 election',
      ...fromEach('n1', 'Promised', 'n2', 'n3'),
      ...proposes('n1', 2),
      ...fromEach('n1', 'Accepted', 'n2', 'n3'),
    ],
  },
  'paxos-accept-keeps-promise': {
    nodes: 5,
    steps: [
      ...leads('n1', 'n3', 'n4'),
      ...leads('n5', 'n3', 'n4'),
      ...proposes('n5', 1, 'n2', 'n3'),
      ...proposes('n1', 2, 'n2'),
      ...leads('n4', 'n1', 'n2'),
      ...toEach('n4', 'Accept', 'n1', 'n2'),
    ],
  },
  'paxos-acceptance-counted-twice': {
    nodes: 5,
    steps: [
      ...leads('n1', 'n2', 'n3'),
      ...proposes('n1', 1, 'n2'),
      'duplicate n1<-n2 Accepted',
      ...fromEach('n1', 'Accepted', 'n2', 'n2'),
      ...leads('n5', 'n3', 'n4'),
      ...proposes('n5', 2, 'n3', 'n4'),
    ],
  },
  'paxos-learner-mixes-ballots': {
    nodes: 5,
    steps: [
      ...leads('n1', 'n2', 'n3'),
      ...proposes('n1', 1, 'n2'),
      ...leads('n5', 'n3', 'n4'),
      ...proposes('n5', 2),
      'deliver n1<-n5 Prepare',
      ...leads('n1', 'n2', 'n3'),
      'deliver n3<-n1 Accept ballot=2.n1',
      ...fromEach('n1', 'Accepted', 'n3', 'n2'),
      ...leads('n4', 'n2', 'n5'),
      ...toEach('n4', 'Accept', 'n2', 'n5'),
    ],
  },
  'pbft-quorum-fixed-2f+1-n': {
    nodes: 5,
    liars: ['n1'],
    steps: [...equivocates('n4 n5'), ...executes(0, 'n1', 'n4', 'n5')],
  },
  'pbft-signer-vs-relay': {
    nodes: 4,
    liars: ['n1'],
    steps: [
      ...equivocates('n4'),
      lie('PrePrepare', 'type', 'Prepare', true),
      lie('Prepare', 'replica', 'n3', false),
      lie('PrePrepare', 'type', 'Commit', true),
      lie('Commit', 'replica', 'n3', true),
      ...['PrePrepare', 'Prepare', 'Commit', 'Commit'].flatMap((type) => toEach('n1', type, 'n4')),
    ],
  },
  'pbft-dup-sender-counted': {
    nodes: 4,
    liars: ['n1'],
    steps: [
      twin,
      'request n1 put x 1',
      ...toEach('n1', 'PrePrepare', 'n3', 'n4'),
      ...toEach('n3', 'Prepare', 'n1', 'n4'),
      'deliver n1<-n4 Prepare',
      'duplicate n4<-n1 Commit',
      ...toEach('n1', 'Commit', 'n4', 'n4'),
      twin,
      'request n2 put x 2',
      'fire n2 view-change',
      'fire n3 view-change',
      ...fromEach('n1', 'ViewChange', 'n2', 'n3'),
      ...fromEach('n2', 'ViewChange', 'n1', 'n3'),
      ...toEach('n2', 'NewView', 'n1', 'n3'),
      ...executes(1, 'n2', 'n3', 'n1'),
    ],
  },
};
