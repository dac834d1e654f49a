/** The mutants of commitment over groups: one deliberate, documented bug each. */
import type { AnyProtocol } from '../../../sim/engine/index.ts';
import { withMutants, type RuleMutant } from '../../common/index.ts';
import { commitOverGroups, type Replicated } from './index.ts';
import { withCommit, withoutVotes } from './record.ts';
import { replicatedRules, type ReplicatedRules } from './rules.ts';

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

export const replicatedMutants: readonly RuleMutant<ReplicatedRules>[] = [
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
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedReplicated(inner: AnyProtocol, ids: readonly string[]): Replicated {
  return commitOverGroups(inner, withMutants(replicatedRules, replicatedMutants, ids));
}

function twice(step: string): readonly string[] {
  return [step, step];
}
