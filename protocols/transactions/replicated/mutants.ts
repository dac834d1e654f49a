/** The mutants of commitment over groups: one deliberate, documented bug each. */
import type { AnyProtocol } from '../../../sim/engine/index.ts';
import { withMutants, type RuleMutant } from '../../common/index.ts';
import type { Replicated } from './index.ts';
import { withCommit, withoutVotes } from './record.ts';
import { paperRules, switchedCommit, type AllRules } from './switches.ts';

/** n1 leads the only group; n2 reads x, and its vote is in the row. */
const n2Votes = [
  'request n2 txn ops=append:x:1',
  ...twice('deliver n1<-n2 Ask'),
  ...twice('deliver n2<-n1 Answer'),
  'deliver n1<-n2 Ask',
];

/** n3 wants the same row, and meets the vote of n2. */
const n3Meets = [
  'request n3 txn ops=append:x:2',
  ...twice('deliver n1<-n3 Ask'),
  ...twice('deliver n3<-n1 Answer'),
  'deliver n1<-n3 Ask',
  'deliver n3<-n1 Answer',
  'deliver n1<-n3 Ask',
];

export const replicatedMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: 'txn-recovery-stale-state',
    description:
      'Recovery treats a transaction without a record as aborted, but does not record the abort.',
    violates: ['transactions/votes-last', 'history/linearizable'],
    needs: ['clients', 'delay'],
    minNodes: 3,
    sources: ['cockroachdb/cockroach#122258', 'Gray and Lamport 2006, §4'],
    rules: { recoveryDecides: false },
    script: {
      nodes: 3,
      options: { groups: { g1: ['n1'] }, patience: 0 },
      steps: [
        'fire n1 inner/g1/election/',
        ...n2Votes,
        // n3 runs into the vote, finds no record, and removes the vote.
        ...n3Meets,
        // n2 hears that it has its lock, and commits.
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask',
      ],
    },
  },
  {
    id: 'txn-record-forgotten',
    description:
      'A commit is forgotten once the client is answered, while rows still hold its votes.',
    violates: ['transactions/votes-last', 'history/linearizable'],
    needs: ['clients', 'delay'],
    minNodes: 3,
    sources: ['Mohan, Lindsay and Obermarck 1986, §3 (the rule that it breaks)'],
    rules: {
      commits: (record, attempt, answer) =>
        withoutVotes(withCommit(record, attempt, answer), attempt.id),
    },
    script: {
      nodes: 3,
      options: { groups: { g1: ['n1'] }, patience: 0 },
      steps: [
        'fire n1 inner/g1/election/',
        ...n2Votes,
        // It commits.
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask',
        // n3 runs into the vote, finds no commit in the record, and removes the vote.
        ...n3Meets,
      ],
    },
  },
  {
    id: 'txn-own-commit-undone',
    description:
      'A coordinator repeats its decision after its session has expired, takes its own commit ' +
      'for an abort, and restores the old values.',
    violates: ['transactions/votes-last', 'history/linearizable'],
    needs: ['clients', 'loss'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { recognizesOwnSwap: false },
    script: {
      nodes: 2,
      options: { groups: { g1: ['n1'] } },
      steps: [
        'fire n1 inner/g1/election/',
        ...n2Votes,
        // It commits, but does not hear of that while the group remembers its session.
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask',
        'drop n2<-n1 Answer',
        { 'clock-step': { nodes: ['n1'], by: '301s' } },
        'fire n2 ask',
        'deliver n1<-n2 Ask',
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask',
      ],
    },
  },
  {
    id: 'txn-late-vote-applied-again',
    description:
      'A late copy of a vote locks a row whose earlier value has come back, and its committed ' +
      'write is applied again.',
    violates: ['transactions/votes-last', 'history/linearizable'],
    needs: ['clients', 'crash', 'delay', 'clock-step'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { namesWriter: false },
    script: {
      nodes: 2,
      options: { groups: { g1: ['n1'] } },
      steps: [
        'fire n1 inner/g1/election/',
        'request n1 put x 0',
        'request n2 put x 1',
        ...twice('deliver n1<-n2 Ask'),
        ...twice('deliver n2<-n1 Answer'),
        // n2 resends its vote, and the copy is slow.
        'deliver n1<-n2 Ask',
        'fire n2 ask',
        'hold n1<-n2 Ask',
        // n2 commits and unlocks x, but crashes before it has dropped its id from the record.
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask n2.1.1/4',
        'deliver n2<-n1 Answer',
        'deliver n1<-n2 Ask n2.1.1/5',
        'crash n2',
        // The copy arrives when x is 0 again, and its session has expired.
        'request n1 put x 0',
        { 'clock-step': { nodes: ['n1'], by: '301s' } },
        'deliver n1<-n2 Ask',
      ],
    },
  },
  {
    id: 'txn-retry-runs-again',
    description:
      "A coordinator executes a retried request although the client's record has its commit.",
    violates: ['transactions/one-fate', 'history/exactly-once', 'history/linearizable'],
    needs: ['clients', 'loss'],
    minNodes: 1,
    sources: ['Lee et al., Implementing Linearizability at Large Scale and Low Latency, 2015'],
    rules: { consultsRecord: false },
    script: {
      nodes: 2,
      options: { groups: { g1: ['n2'] } },
      clients: 1,
      // The client's first transaction is an append.
      seed: 44,
      steps: [
        'fire c1 invoke',
        'duplicate n2<-c1 txn',
        'fire n2 inner/g1/election/',
        'deliver n2<-c1 txn',
        'run 100ms',
      ],
    },
  },
  {
    id: 'txn-reads-take-no-locks',
    description: 'A transaction that only reads takes no locks, and may see half of another.',
    violates: ['transactions/answer-is-committed', 'history/linearizable'],
    needs: ['clients', 'delay'],
    minNodes: 2,
    deep: true,
    sources: ['Berenson et al. 1995, A5A'],
    rules: { locksReads: false },
    script: {
      nodes: 2,
      options: { groups: { g1: ['n2'] } },
      clients: 1,
      // The client's first transaction reads two keys.
      seed: 6,
      steps: ['fire c1 invoke', 'fire n2 inner/g1/election/', 'deliver n2<-c1 txn', 'run 100ms'],
    },
  },
  {
    id: 'txn-commit-never-forgotten',
    description: "A client's record keeps the id of every commit, and so grows with time.",
    violates: ['transactions/commit-is-forgotten'],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Mohan, Lindsay and Obermarck 1986, §3'],
    rules: { forgetsCommits: false },
  },
  {
    id: 'txn-holder-never-aborted',
    description: 'The transaction of a crashed coordinator is never aborted, so its locks block.',
    violates: ['transactions/no-lock-blocks'],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['Gray and Lamport 2006, §3.3'],
    rules: { isOutOfPatience: () => false },
  },
  {
    id: 'txn-leader-skipped',
    description:
      'After a member that knows no leader, a coordinator skips the next, even if that one leads.',
    violates: ['transactions/no-lock-blocks'],
    needs: ['clients', 'spare'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { asksEveryMember: false },
    script: {
      nodes: 2,
      options: {
        groups: { g1: ['n1', 'n2'] },
        raft: { members: ['n2'], election_timeout_ms: [60, 100] },
        patience: 0,
      },
      latencyMs: 1,
      steps: ['request n1 put x 1', 'run 9s'],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedReplicated(inner: AnyProtocol, ids: readonly string[]): Replicated {
  return switchedCommit(inner, withMutants<AllRules>(paperRules, replicatedMutants, ids));
}

function twice(step: string): readonly string[] {
  return [step, step];
}
