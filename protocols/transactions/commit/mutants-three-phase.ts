/** The mutants of three-phase commit: one deliberate, documented bug each. */
import type { RuleMutant } from '../../common/index.ts';
import type { CommitProtocol } from './index.ts';
import { withMutants } from '../../common/index.ts';
import { twoShards } from './mutants.ts';
import { switchedThreePhase, threePhaseRules, type AllRules } from './switches.ts';

const ATOMICITY = 'transactions/atomicity';
const NON_BLOCKING = 'transactions/non-blocking';
const TERMINATION = 'Bernstein, Hadzilacos and Goodman 1987, §7.5';

/** Both shards perform their step, and n2 votes. */
const n2Votes = [
  'request n1 txn ops=append:x:1,append:y:2',
  'deliver n2<-n1 Execute',
  'deliver n1<-n2 Executed',
  'deliver n3<-n1 Execute',
  'deliver n1<-n3 Executed',
  'deliver n2<-n1 Prepare',
];

/** n1 has all votes, and has sent PreCommit. */
const allVote = [
  ...n2Votes,
  'deliver n3<-n1 Prepare',
  'deliver n1<-n2 Prepared',
  'deliver n1<-n3 Prepared',
];

export const threePhaseMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: '3pc-pre-committed-aborts',
    description:
      'Participants abort when the coordinator is silent, even if they are pre-committed.',
    violates: [ATOMICITY],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 2,
    sources: [TERMINATION],
    rules: { terminate: (_own, _others, isFirst) => (isFirst ? 'abort' : 'wait') },
  },
  {
    id: '3pc-uncertain-waits',
    description: 'Participants wait for the coordinator unless one of them is pre-committed.',
    violates: [NON_BLOCKING],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: [TERMINATION],
    rules: {
      terminate(own, others, isFirst) {
        const verdict = threePhaseRules.terminate(own, others, isFirst);
        return verdict === 'abort' ? 'wait' : verdict;
      },
    },
  },
  {
    id: '3pc-peer-forgotten',
    description: 'A peer counts as failed after one silent tick, and not after `patience` ticks.',
    violates: [ATOMICITY],
    needs: ['clients', 'crash', 'short-ticks'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.12.0', TERMINATION],
    rules: { keepsStandings: false },
    script: {
      nodes: 3,
      options: { ...twoShards, resend_ms: 20 },
      latencyMs: 10,
      seed: 28,
      steps: [
        ...allVote,
        'deliver n2<-n1 PreCommit',
        'drop n3<-n1 PreCommit',
        'crash n1',
        // No answer of the other arrives in the last tick, so each decides alone.
        'run 1s',
      ],
    },
  },
  {
    id: '3pc-trusts-restarted',
    description:
      'A participant commits because a restarted peer is pre-committed, although a third has ' +
      'aborted in the meantime.',
    violates: [ATOMICITY],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.12.0', TERMINATION],
    rules: { distrustsRestarted: false },
    script: {
      nodes: 3,
      options: { ...twoShards, patience: 2 },
      steps: [
        ...allVote,
        // n1 crashes between writing its pre-commit and sending it.
        'drop n2<-n1 PreCommit',
        'drop n3<-n1 PreCommit',
        'crash n1',
        // n2 times out, and crashes between writing its abort and sending it.
        'fire n2 tick',
        'fire n2 tick',
        'fire n2 tick',
        'drop n1<-n2 Abort',
        'drop n3<-n2 Abort',
        'crash n2',
        'restart n1',
        'run 1s',
      ],
    },
  },
  {
    id: '3pc-restart-ends-wait',
    description:
      'A participant aborts as soon as it hears that the acting one has restarted, although a ' +
      'PreCommit from before that crash is still in flight.',
    violates: [ATOMICITY],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 3,
    deep: true,
    sources: [TERMINATION],
    rules: { outwaitsRestarted: false },
    script: {
      nodes: 3,
      options: { ...twoShards, resend_ms: 25 },
      latencyMs: 10,
      steps: [
        ...allVote,
        'drop n3<-n1 PreCommit',
        'crash n1',
        'restart n1',
        // n2 times out, and crashes while it sends PreCommit.
        'run 124ms',
        'fire n2 tick',
        'drop n3<-n2 PreCommit',
        'crash n2',
        'restart n2',
        // Both tell n3 that they have restarted. Then the PreCommit reaches n1.
        'fire n3 tick',
        'deliver n1<-n3 Inquire',
        'run 15ms',
        // n3 crashes before the messages of its next tick have left.
        'isolate n3',
        'fire n3 tick',
        'crash n3',
        'run 1s',
      ],
    },
  },
  {
    id: '3pc-votes-for-own-lost-work',
    description:
      'The coordinator votes yes although its own shard has aborted the attempt, and commits ' +
      "without that shard's writes.",
    violates: ['transactions/vote-covers-work', 'history/linearizable'],
    needs: ['clients', 'delay'],
    minNodes: 2,
    deep: true,
    sources: ['Bernstein, Hadzilacos and Goodman 1987, §3.2'],
    rules: { checksOwnWork: false },
    script: {
      nodes: 2,
      options: { deadlocks: 'wound-wait', placement: { x: 'n1', z: 'n1', y: 'n2', w: 'n2' } },
      steps: [
        // The reads of z fill one event's loopback, so n1's refusal to itself takes the network.
        `request n1 txn ops=r:w,${'r:z,'.repeat(499)}r:x`,
        'request n1 txn ops=append:x:1,append:y:1',
        'deliver n2<-n1 Execute',
        'deliver n2<-n1 Execute',
        // The first transaction wounds the second, which then finishes its last step.
        'deliver n1<-n2 Executed',
        'deliver n1<-n2 Executed',
      ],
    },
  },
  {
    id: '3pc-active-in-backoff',
    description: 'While it waits to retry, the coordinator reports the aborted attempt as active.',
    violates: [NON_BLOCKING],
    needs: ['clients', 'crash', 'long-backoff'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { isUnderWay: () => true },
    script: {
      nodes: 3,
      options: { ...twoShards, backoff_ms: 4000 },
      steps: [
        ...n2Votes,
        // n3 loses its work and refuses. n2 misses the abort, and asks while n1 is backing off.
        'crash n3',
        'restart n3',
        'deliver n3<-n1 Prepare',
        'deliver n1<-n3 Refused',
        'drop n2<-n1 Abort',
        'crash n3',
        'run 2s',
      ],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedThreePhase(ids: readonly string[]): CommitProtocol {
  return switchedThreePhase(withMutants<AllRules>(threePhaseRules, threePhaseMutants, ids));
}
