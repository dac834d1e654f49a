/** The mutants of two-phase commit: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../../common/index.ts';
import type { CommitProtocol } from './index.ts';
import { switchedTwoPhase, twoPhaseRules, type AllRules } from './switches.ts';

const ATOMICITY = 'transactions/atomicity';
const VALIDITY = 'transactions/validity';
const DURABLE = 'transactions/decision-is-durable';
const PROGRESS = 'transactions/progress';
const LINEARIZABLE = 'history/linearizable';

/** n1 coordinates, and each shard has one key. */
export const twoShards = {
  coordinator: 'n1',
  shards: ['n2', 'n3'],
  placement: { x: 'n2', y: 'n3' },
};

export const commitMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: '2pc-decision-not-logged',
    description: 'The coordinator sends Commit before the decision is on its disk.',
    violates: [DURABLE, ATOMICITY],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 2,
    sources: ['Gray and Lamport 2006, §3.1', 'tlaplus/Examples, transaction_commit/TwoPhase'],
    rules: { decisionWaitsForDisk: false },
  },
  {
    id: '2pc-yes-not-logged',
    description: 'A participant votes yes before the vote is on its disk.',
    violates: [VALIDITY, ATOMICITY],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 2,
    sources: ['Gray and Lamport 2006, §3', 'tlaplus/Examples, ACP_SB'],
    rules: { voteWaitsForDisk: false },
  },
  {
    id: '2pc-timeout-commit',
    description: 'An in-doubt participant commits on its own after a timeout.',
    violates: [ATOMICITY, DURABLE],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['heuristic outcomes of XA (X/Open CAE, 1991)', 'bitronix btm#59', 'atomikos#239'],
    rules: { terminate: () => 'commit' },
  },
  {
    id: '2pc-nonblocking-wrong',
    description:
      'In-doubt participants abort if none of the nodes that they can reach knows the decision.',
    violates: [ATOMICITY],
    needs: ['clients', 'crash', 'cooperative'],
    minNodes: 2,
    sources: ['tlaplus/Examples, ACP_NB_WRONG_TLC', 'Bernstein, Hadzilacos and Goodman 1987, §7.4'],
    rules: { terminate: (_own, _others, isFirst) => (isFirst ? 'abort' : 'wait') },
  },
  {
    id: '2pc-indoubt-as-abort',
    description:
      'A coordinator with a slow disk assumes that writing the decision failed, and aborts.',
    violates: [ATOMICITY, DURABLE],
    needs: ['clients', 'disk'],
    minNodes: 2,
    sources: ['dotnet/orleans#10123'],
    rules: { mayAbort: (phase) => phase !== 'backing off' },
  },
  {
    id: '2pc-first-phase-partial',
    description: 'The coordinator forgets a commit before all participants have acknowledged it.',
    violates: [DURABLE, ATOMICITY],
    needs: ['clients', 'loss'],
    minNodes: 2,
    sources: ['greenplum-db/gpdb#12199', 'Mohan, Lindsay and Obermarck 1986, §3.2'],
    rules: { forgets: () => true },
  },
  {
    id: '2pc-lazy-recovery-vs-group-commit',
    description:
      'The coordinator answers an inquiry with Abort while the commit record is still being ' +
      'written.',
    violates: [ATOMICITY],
    needs: ['clients', 'disk'],
    minNodes: 2,
    sources: ['scalar-labs/scalardb#2135'],
    rules: { presumesAbort: () => true },
  },
  {
    id: '2pl-early-release',
    description:
      'A shard releases its write locks when it votes, instead of when it learns the outcome.',
    violates: ['transactions/locks-exclude', LINEARIZABLE],
    needs: ['clients'],
    minNodes: 2,
    sources: ['Bernstein, Hadzilacos and Goodman 1987, §3.3', 'dirty reads: Adya 1999, G1a'],
    rules: { locksLastUntilTheEnd: false },
  },
  {
    id: '2pc-votes-for-lost-work',
    description:
      'A shard that has lost a transaction votes yes, because a late first step has reopened it.',
    violates: ['transactions/vote-covers-work', VALIDITY, LINEARIZABLE],
    needs: ['clients', 'crash', 'delay'],
    minNodes: 2,
    sources: ['Bernstein, Hadzilacos and Goodman 1987, §3.2'],
    rules: { refusesLostWork: false },
    script: {
      nodes: 3,
      options: { ...twoShards, placement: { x: 'n2', z: 'n2' } },
      steps: [
        'request n1 txn ops=append:x:1,append:z:2',
        'duplicate n2<-n1 Execute',
        'deliver n2<-n1 Execute',
        'hold n2<-n1 Execute',
        'deliver n1<-n2 Executed',
        'deliver n2<-n1 Execute append z',
        'deliver n1<-n2 Executed',
        'crash n2',
        'restart n2',
        // The copy of the first step arrives, and n2 votes without the second.
        'deliver n2<-n1 Execute',
        'deliver n2<-n1 Prepare',
      ],
    },
  },
  {
    id: '2pc-response-not-logged',
    description:
      "The client's response is not logged with the decision, so a retry after a crash runs again.",
    violates: ['history/exactly-once', LINEARIZABLE],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['Lee et al., Implementing Linearizability at Large Scale and Low Latency, 2015'],
    rules: { logsResponse: false },
  },
  {
    id: '2pl-younger-waits',
    description: 'Under wait-die, a younger transaction waits for an older one instead of dying.',
    violates: ['transactions/no-deadlock', PROGRESS],
    needs: ['clients', 'quiescence'],
    minNodes: 2,
    sources: ['Rosenkrantz, Stearns and Lewis 1978, §4'],
    rules: { byAge: { ...twoPhaseRules.byAge, 'wait-die': twoPhaseRules.waits } },
    script: {
      nodes: 3,
      options: { ...twoShards, patience: 1 },
      steps: [
        'request n1 txn ops=append:x:1,append:y:1',
        'request n1 txn ops=append:y:2,append:x:2',
        'run 2s',
      ],
    },
  },
  {
    id: '2pc-active-in-backoff',
    description: 'While it waits to retry, the coordinator reports the aborted attempt as active.',
    violates: ['transactions/doubt-ends', PROGRESS],
    needs: ['clients', 'loss', 'long-backoff', 'quiescence'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { isUnderWay: () => true },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedCommit(ids: readonly string[]): CommitProtocol {
  return switchedTwoPhase(withMutants<AllRules>(twoPhaseRules, commitMutants, ids));
}
