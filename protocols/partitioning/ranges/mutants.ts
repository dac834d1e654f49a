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
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedRanges(inner: AnyProtocol, ids: readonly string[]): RangePartitioning {
  return rangePartitioning(inner, withMutants(paperRules, rangeMutants, ids));
}
