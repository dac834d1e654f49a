/** The mutants of Percolator: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../../common/index.ts';
import { percolator, type Percolator } from './index.ts';
import { paperRules, type PercolatorRules } from './rules.ts';

const SNAPSHOT = 'history/strong-snapshot-isolation';
const PROGRESS = 'percolator/progress';

/** n2 gets a timestamp from the oracle n1. */
const timestamp = ['deliver n1<-n2 GetTimestamp', 'deliver n2<-n1 GivenTimestamp'];

/** n2 reads a key of n1, and locks it as the primary. */
const n2Locks = [
  ...timestamp,
  'deliver n1<-n2 Get',
  'deliver n2<-n1 GetReply',
  'deliver n1<-n2 Prewrite',
  'deliver n2<-n1 PrewriteReply',
];

/** How often a client repeats a request by default. */
const RETRIES = 9;

export const percolatorMutants: readonly RuleMutant<PercolatorRules>[] = [
  {
    id: 'lost-update-rmw',
    description:
      'Two transactions read and then write the same key, and the second does not detect the ' +
      'conflict.',
    violates: ['percolator/no-lost-update', SNAPSHOT],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Berenson et al. 1995, P4', 'Peng and Dabek 2010, §2.2, Prewrite'],
    rules: { isOutdated: () => false },
  },
  {
    id: 'percolator-reads-past-locks',
    description:
      "A read does not wait for a lock whose transaction may still commit before the read's " +
      'snapshot.',
    violates: [SNAPSHOT, 'percolator/no-lost-update'],
    needs: ['clients'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.2, Get'],
    rules: { hidesSnapshot: () => false },
  },
  {
    id: 'percolator-commit-without-lock',
    description: 'A transaction commits although its primary lock was rolled back.',
    violates: ['percolator/atomicity', SNAPSHOT],
    needs: ['clients', 'delay'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.2, Commit'],
    rules: { commitNeedsLock: false },
  },
  {
    id: 'tso-goes-back',
    description: 'The timestamp oracle restarts from zero after a crash.',
    violates: ['percolator/timestamps-grow', 'percolator/no-lost-update', SNAPSHOT],
    needs: ['clients', 'crash'],
    minNodes: 1,
    sources: ['Peng and Dabek 2010, §2.3'],
    rules: { oracleRemembers: false },
  },
  {
    id: 'percolator-reads-not-locked',
    description: 'With `isolation: serializable`, reads take no locks, which allows write skew.',
    violates: ['history/linearizable'],
    needs: ['clients', 'serializable'],
    minNodes: 1,
    sources: ['Berenson et al. 1995, A5B'],
    rules: { locksReads: false },
  },
  {
    id: 'percolator-intent-ignored',
    description: 'A request that is retried after a crash runs again, although it has committed.',
    violates: ['history/exactly-once', SNAPSHOT],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['Lee et al., Implementing Linearizability at Large Scale and Low Latency, 2015'],
    rules: { consultsIntent: false },
  },
  {
    id: 'percolator-locks-never-expire',
    description: 'The lock of a crashed coordinator never expires, so readers wait for ever.',
    violates: [PROGRESS],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['Peng and Dabek 2010, §2.2'],
    rules: { isExpired: () => false },
  },
  {
    id: 'percolator-lock-from-future',
    description: 'After a clock is set back, a lock does not expire until the clock has caught up.',
    violates: [PROGRESS],
    needs: ['clients', 'crash', 'clock-step'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { isExpired: (ageMs, ttlMs) => ageMs > ttlMs },
    script: {
      nodes: 2,
      options: { placement: { x: 'n1' } },
      steps: [
        { 'clock-step': { nodes: ['n1'], by: '1h' } },
        'request n2 txn ops=append:x:1',
        ...n2Locks,
        'crash n2',
        'restart n2',
        'heal clocks',
        'request n1 txn ops=r:x',
        'run 5s',
      ],
    },
  },
  {
    id: 'percolator-asks-wrong-primary',
    description:
      "After a crash, a coordinator asks for a transaction's fate at the primary of the client's " +
      'next one, and rolls back half of a commit.',
    violates: ['percolator/atomicity'],
    needs: ['clients', 'crash', 'delay'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { asksOwnPrimary: false },
    script: {
      nodes: 2,
      options: { placement: { k1: 'n2', k2: 'n2', k3: 'n1' } },
      clients: 1,
      // The client sends n2 an append to k3 and k2, and then one to k1.
      seed: 352,
      steps: [
        'fire c1 invoke',
        'deliver n2<-c1 txn',
        ...n2Locks,
        ...timestamp,
        // k3 commits. n2 crashes before it hears of that, and keeps its lock on k2.
        'deliver n1<-n2 CommitKey',
        'drop n2<-n1 CommitReply',
        'crash n2',
        'restart n2',
        // The client's retries are slow, and its next request overtakes them.
        ...Array.from({ length: RETRIES }, () => ['fire c1 timeout', 'fire c1 retry']).flat(),
        'fire c1 timeout',
        'fire c1 invoke',
        'deliver n2<-c1 txn seq=2',
        'deliver n2<-c1 txn seq=1',
        'drop n1<-n2 Check',
        // The next request replaces the intent, and n2 repeats its question at k1.
        ...timestamp,
        'fire n2 tick',
      ],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedPercolator(ids: readonly string[]): Percolator {
  return percolator(withMutants(paperRules, percolatorMutants, ids));
}
