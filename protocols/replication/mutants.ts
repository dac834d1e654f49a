/** The mutants of primary–backup replication: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import type { Replication } from './index.ts';
import type { ReplicationState } from './state.ts';
import { paperRules, switchedReplication, type AllRules } from './switches.ts';

const STORED = 'replication/visible-is-stored';
const SURVIVES = 'replication/acknowledged-survives';
const ONE_PRIMARY = 'replication/one-primary-an-epoch';
const SAME_LOG = 'replication/same-log';

const AWAITS_QUIET = 'fallback-awaits-quiet';
const MULTIPLY = 'backup-refusals-multiply';

/** Makes every round of a lone primary look too slow, so that only the whole log counts. */
function awaitingQuiet(original: Replication): Replication {
  const wrap =
    <Rest extends unknown[]>(handler: (state: ReplicationState, ...rest: Rest) => void) =>
    (state: ReplicationState, ...rest: Rest): void => {
      if (state.isAlone) state.round = { index: 0, sinceMs: -Infinity };
      handler(state, ...rest);
      delete state.round;
    };
  const wrapEach = <
    Table extends Record<string, (state: ReplicationState, ...rest: never) => void>,
  >(
    table: Table,
  ): Table =>
    Object.fromEntries(Object.entries(table).map(([name, one]) => [name, wrap(one)])) as Table;
  return {
    ...original,
    onMessage: wrapEach(original.onMessage),
    onTimer: wrapEach(original.onTimer),
    onRequest: wrap(original.onRequest.bind(original)),
    ...(original.onPersisted && { onPersisted: wrap(original.onPersisted.bind(original)) }),
  };
}

/** Takes every refusal for the first one. */
function resendingAlways(original: Replication): Replication {
  const { onMessage } = original;
  const Missing: typeof onMessage.Missing = (state, from, message, effects) => {
    delete state.progress[from]?.backedTo;
    onMessage.Missing(state, from, message, effects);
  };
  return { ...original, onMessage: { ...onMessage, Missing } };
}

/** Writes that follow each other within a round trip. */
const steadyWrites = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => [`request n1 put x ${i}`, 'run 5ms']).flat();

export const replicationMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: 'async-failover-loss',
    description:
      'A write is acknowledged when only the primary has it, so a failover loses the latest ' +
      'writes.',
    violates: [STORED, SURVIVES],
    needs: ['clients', 'partition'],
    minNodes: 2,
    sources: ['Redis Sentinel (Jepsen 283: 56 % of the acknowledged writes lost)'],
    rules: { awaited: () => 0 },
  },
  {
    id: 'split-brain-no-fencing',
    description: 'Backups accept writes from the primary of an old epoch.',
    violates: [SURVIVES, SAME_LOG],
    needs: ['clients', 'pause'],
    minNodes: 3,
    sources: ['Jepsen 283 (Redis)', 'Kleppmann, How to do distributed locking, 2016'],
    rules: { isFenced: () => false },
  },
  {
    id: 'semisync-timeout-fallback',
    description: 'When no backup answers for 10 s, the primary silently continues alone.',
    violates: [STORED, SURVIVES],
    needs: ['clients', 'partition'],
    minNodes: 2,
    sources: ['MySQL 8.0 manual, 19.4.10 (rpl_semi_sync_source_timeout = 10000)'],
    rules: { fallbackMs: () => 10_000 },
  },
  {
    id: 'semisync-after-commit-phantom',
    description: 'The primary makes a write visible to readers before any backup has it.',
    violates: [STORED, SURVIVES],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['MySQL 8.0 manual, 19.4.10 (AFTER_COMMIT; AFTER_SYNC is the default)'],
    rules: { visibleUpTo: (_committed, lastIndex) => lastIndex },
  },
  {
    id: 'gap-log-shipping',
    description: 'A backup appends entries without checking that it has all earlier ones.',
    violates: [SAME_LOG],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['oxia PR#1239 (an analogue)', 'Liskov and Cowling 2012, §4.1, step 4'],
    rules: { followsOn: () => true },
  },
  {
    id: 'replication-ack-before-fsync',
    description: 'A backup acknowledges a write before it is on its disk.',
    violates: [STORED, SURVIVES],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 2,
    sources: ['MySQL with sync_relay_log = 10000', 'Kafka without flush.messages'],
    rules: { acknowledgementWaitsForDisk: false },
  },
  {
    id: 'promise-not-persisted',
    description: 'A node forgets its promised epoch in a crash, and promises the same epoch twice.',
    violates: [ONE_PRIMARY, SURVIVES],
    needs: ['crash'],
    minNodes: 3,
    sources: ['Liskov and Cowling 2012, §4.3', 'Michael et al., DISC 2017 (VR without a disk)'],
    rules: { promiseIsDurable: false },
  },
  {
    id: 'promotion-without-view-service',
    description: 'A backup that does not hear from the primary promotes itself without a quorum.',
    violates: [ONE_PRIMARY, SURVIVES],
    needs: ['partition'],
    minNodes: 3,
    sources: ['Budhiraja et al. 1993, §8.3', 'GitHub, October 21 post-incident analysis, 2018'],
    rules: { viewQuorum: () => 1 },
  },
  {
    id: 'promotes-first-answer',
    description: 'The candidate leads the new view even if its log lacks entries.',
    violates: [SURVIVES],
    needs: ['clients'],
    minNodes: 3,
    sources: ['Liskov and Cowling 2012, §4.2, step 3', 'MHA for MySQL without relay log recovery'],
    rules: { isAhead: () => false },
  },
  {
    id: 'view-quorum-misses-writes',
    description:
      'A majority is enough for a new view, although a write needs only one backup of four.',
    violates: [SURVIVES, STORED],
    needs: ['clients'],
    minNodes: 5,
    sources: ['Howard, Malkhi and Spiegelman, Flexible Paxos, 2016, §5'],
    rules: { viewQuorum: (_options, nodes) => Math.floor(nodes / 2) + 1 },
  },
  {
    id: 'replication-counts-old-epoch',
    description: 'A new primary acknowledges an entry of an earlier epoch by counting its copies.',
    violates: [SURVIVES],
    needs: ['clients'],
    minNodes: 3,
    sources: ['Raft (extended), §5.4.2, Figure 8'],
    rules: { mayCommit: () => true },
  },
  {
    id: 'network-error-as-success',
    description: 'A client library reports a write as successful when its connection breaks.',
    violates: ['history/linearizable'],
    needs: ['clients', 'partition'],
    minNodes: 1,
    sources: ['MongoDB 2.4.3 (Jepsen 284)'],
    rules: { clientAsksAgain: false },
  },
  {
    id: 'view-proposed-once',
    description: 'A candidate never proposes another view, so a split vote leaves no primary.',
    violates: ['replication/progress'],
    needs: ['partition'],
    minNodes: 2,
    sources: ['Liskov and Cowling 2012, §4.2 (a view change may fail too)'],
    rules: { proposesAgain: false },
  },
  {
    id: AWAITS_QUIET,
    description:
      'After a fallback, a primary waits for its backups again only if they have its whole log, ' +
      'so never under load.',
    violates: ['replication/resumes-waiting'],
    needs: ['clients', 'load', 'fallback', 'partition'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.13.0'],
    rules: {},
    script: {
      nodes: 2,
      latencyMs: 5,
      options: { fallback_ms: 100 },
      steps: ['request n1 put x 0', 'fire n1 fallback', ...steadyWrites(30)],
    },
  },
  {
    id: MULTIPLY,
    description:
      'A primary resends entries for every copy of a refusal, so duplicates multiply once for ' +
      'each entry in which the logs differ.',
    violates: ['replication/bounded-resends'],
    needs: ['clients', 'duplicate'],
    minNodes: 2,
    deep: true,
    sources: ['Schism 0.14.0'],
    rules: {},
    script: {
      nodes: 2,
      steps: [
        'request n1 put x 1',
        'request n1 put x 2',
        'deliver n2<-n1 Replicate prev=1/1',
        ...Array.from({ length: 130 }, () => [
          'duplicate n1<-n2 Missing',
          'deliver n1<-n2 Missing',
        ]).flat(),
      ],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedReplication(ids: readonly string[]): Replication {
  const ruled = switchedReplication(withMutants<AllRules>(paperRules, replicationMutants, ids));
  const protocol = ids.includes(MULTIPLY) ? resendingAlways(ruled) : ruled;
  return ids.includes(AWAITS_QUIET) ? awaitingQuiet(protocol) : protocol;
}
