/** The mutants of range partitioning: one deliberate, documented bug each. */
import type { AnyProtocol } from '../../../sim/engine/index.ts';
import { withMutants, type RuleMutant } from '../../common/index.ts';
import { rangePartitioning, type RangePartitioning } from './index.ts';
import { rules as paperRules, type RangeRules } from './rules.ts';

const LINEARIZABLE = 'history/linearizable';
const ONE_OWNER = 'partitioning/one-owner';
const NOTHING_LOST = 'partitioning/nothing-lost';

export const rangeMutants: readonly RuleMutant<RangeRules>[] = [
  {
    id: 'stale-directory-route',
    description: 'The old owner of a range keeps answering requests that use a stale route.',
    violates: [ONE_OWNER, LINEARIZABLE],
    needs: ['clients', 'move'],
    minNodes: 2,
    sources: ['tikv/tikv#8034', 'cockroachdb/cockroach#13506', 'MIT 6.5840, lab 5'],
    rules: { forgetsMoved: false },
    script: {
      nodes: 2,
      options: { directory: ['n1'], owners: ['n1'] },
      steps: ['run 1s', 'request n1 move-range key=k1 to=n2', 'run 500ms'],
    },
  },
  {
    id: 'shard-move-lost-update',
    description: 'A range accepts writes after its contents were copied to the next owner.',
    violates: [ONE_OWNER, LINEARIZABLE],
    needs: ['clients', 'move'],
    minNodes: 2,
    sources: ['MIT 6.5840, lab 5', 'dslabs, lab 4'],
    rules: { freezes: false },
    script: {
      nodes: 3,
      options: { directory: ['n3'], owners: ['n1'] },
      steps: [
        'run 1s',
        // The directory stays empty until the first request.
        'request n2 get k1',
        'run 500ms',
        'request n1 move-range key=k1 to=n2',
        'deliver n2<-n1 Transfer',
        'deliver n1<-n2 Transferred',
        'deliver n3<-n1 Ask',
        'deliver n1<-n3 Answer',
        'deliver n3<-n1 Ask',
        'pause n1',
        'run 500ms',
      ],
    },
  },
  {
    id: 'split-clobbers-uninitialised',
    description: 'A delayed copy of a range overwrites the state that has been served since.',
    violates: ['partitioning/served-ranges-stay', LINEARIZABLE],
    needs: ['clients', 'move', 'duplicate'],
    minNodes: 2,
    sources: ['cockroachdb/cockroach#7600', 'cockroachdb/cockroach#1644'],
    rules: { takesTransfer: () => true },
    script: {
      nodes: 2,
      options: { directory: ['n1'], owners: ['n1'] },
      steps: [
        'run 1s',
        'request n1 move-range key=k1 to=n2',
        'duplicate n2<-n1 Transfer',
        'deliver n2<-n1 Transfer',
        'hold n2<-n1 Transfer',
        'run 500ms',
        'request n2 put k1 5',
        'run 500ms',
        'deliver n2<-n1 Transfer',
      ],
    },
  },
  {
    id: 'range-dropped-before-stored',
    description: 'The directory names the new owner before the range is on its disk.',
    violates: [NOTHING_LOST, LINEARIZABLE],
    needs: ['clients', 'move', 'loss'],
    minNodes: 2,
    sources: ['MIT 6.5840, lab 5', 'scylladb/scylladb#2308'],
    rules: { waitsForTransfer: false },
    script: {
      nodes: 3,
      options: { directory: ['n3'], owners: ['n1'] },
      steps: [
        'run 1s',
        'request n2 get k1',
        'run 500ms',
        'partition n2 | n1 n3',
        'request n1 move-range key=k1 to=n2',
        'run 500ms',
      ],
    },
  },
  {
    id: 'late-routes-discard-range',
    description:
      'A node discards a range that it has just confirmed, because a late answer of the ' +
      'directory does not list it.',
    violates: [NOTHING_LOST, LINEARIZABLE],
    needs: ['move', 'split', 'delay'],
    minNodes: 3,
    sources: ['Schism 0.12.0'],
    rules: { keepsCopyNewerThanRoutes: false },
    script: {
      nodes: 3,
      options: { directory: ['n1'], boundaries: ['k5'], owners: ['n2', 'n3'] },
      latencyMs: 1,
      steps: [
        'run 1s',
        'request n1 put k7 1',
        'run 100ms',
        // n2 gets the range, and asks the directory about it. The question is slow.
        'request n3 move-range key=k5 to=n2',
        'deliver n2<-n3 Transfer',
        'hold n3<-n2 Transferred',
        'fire n2 tick',
        'hold n1<-n2 Ask',
        'deliver n3<-n2 Transferred',
        'run 15ms',
        // The directory answers after a merge. The answer is slow too.
        'request n2 merge-range key=k1',
        'run 15ms',
        'deliver n1<-n2 Ask',
        'hold n2<-n1 Answer',
        // The range is split off, leaves, and is on its way back when the answer arrives.
        'request n2 split-range key=k5',
        'run 15ms',
        'request n2 move-range key=k5 to=n3',
        'run 15ms',
        'request n3 move-range key=k5 to=n2',
        'deliver n2<-n3 Transfer',
        'deliver n2<-n1 Answer',
        'run 15ms',
      ],
    },
  },
  {
    id: 'directory-requests-pile-up',
    description:
      'The holder of an incoming range adds a request at every tick while the directory is silent.',
    violates: ['partitioning/asks-once'],
    needs: ['move'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { awaitsDirectory: false },
    script: {
      nodes: 2,
      options: { directory: ['n1'], owners: ['n1'] },
      steps: [
        'request n1 move-range key=k1 to=n2',
        'deliver n2<-n1 Transfer',
        'fire n2 tick',
        'fire n2 tick',
      ],
    },
  },
  {
    id: 'scan-trusts-new-routes',
    description:
      "A router matches the answers of a scan to its latest routes by a range's first key, so a " +
      'merge hides keys and a split repeats them.',
    violates: ['partitioning/scan-is-whole'],
    needs: ['clients', 'split'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { scanTellsEnd: false },
    script: {
      nodes: 2,
      options: { directory: ['n1'], boundaries: ['k3'], owners: ['n2'] },
      latencyMs: 1,
      steps: [
        'run 1s',
        'request n1 put k4 4',
        'run 15ms',
        'request n1 scan',
        'deliver n2<-n1 Forward',
        'hold n2<-n1 Forward',
        'hold n1<-n2 Forwarded',
        'request n2 merge-range key=k1',
        'run 15ms',
        'deliver n2<-n1 Forward',
        'deliver n1<-n2 Misrouted',
        'deliver n1<-n2 Forwarded',
      ],
    },
  },
  {
    id: 'transfer-omits-sessions',
    description: 'A range moves without its client sessions, so a retried write is applied again.',
    violates: ['partitioning/sessions-move', LINEARIZABLE],
    needs: ['clients', 'move'],
    minNodes: 2,
    sources: ['MIT 6.5840, lab 5'],
    rules: { movesSessions: false },
    script: {
      nodes: 2,
      options: { directory: ['n1'], owners: ['n1'] },
      steps: [
        'run 1s',
        'request n1 put k1 5',
        'request n1 move-range key=k1 to=n2',
        'deliver n2<-n1 Transfer',
      ],
    },
  },
  {
    id: 'transfer-sent-once',
    description: 'An owner does not repeat a transfer that was lost, so its range stays frozen.',
    violates: ['partitioning/progress'],
    needs: ['move', 'loss'],
    minNodes: 2,
    sources: ['MIT 6.5840, lab 5'],
    rules: { resendsTransfer: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedRanges(inner: AnyProtocol, ids: readonly string[]): RangePartitioning {
  return rangePartitioning(inner, withMutants(paperRules, rangeMutants, ids));
}
