/** Bugs of safety that this implementation had up to version 0.12.0. */
import {
  committed,
  LINEARIZABLE,
  prepared,
  RELEASED,
  VALIDITY,
  view1WithoutN1,
  type PbftMutant,
} from './mutant.ts';

/** n2 misses the request, begins view 1 with its digest, and takes the batch of n1 after `lie`. */
export function fetchedFromLiar(lie: object): (string | object)[] {
  return [
    ...prepared(0, 'n1', 'n3', 'n4'),
    'fire n3 view-change',
    'fire n4 view-change',
    'deliver n2<-n3 ViewChange',
    'deliver n2<-n4 ViewChange',
    'deliver n1<-n2 FetchBatch',
    { lie: { message: 'n2<-n1 Batch', ...lie } },
    'deliver n2<-n1 Batch',
    'deliver n3<-n2 NewView',
    'deliver n4<-n2 NewView',
    ...prepared(1, 'n2', 'n3', 'n4').slice(2),
    ...committed(1, 'n2', 'n3', 'n4'),
  ];
}

export const correctedMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-fetched-signature-unchecked',
    description:
      'With authenticators, a replica does not verify the signatures in a fetched batch.',
    violates: [VALIDITY],
    needs: ['liar', 'partition'],
    minNodes: 4,
    sources: [RELEASED],
    rules: { verifiesFetched: ({ authenticators }) => authenticators !== true },
    options: { authenticators: true },
    script: {
      nodes: 4,
      liars: ['n1'],
      options: { authenticators: true },
      steps: ['request n1 put x 1', ...fetchedFromLiar({ field: 'batch.0.signature.tag', add: 1 })],
    },
  },
  {
    id: 'pbft-readonly-below-checkpoint',
    description:
      'A replica answers a read before it has the state with which its view began. It may have ' +
      'replied to a write that it has since rolled back or lost.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients', 'partition'],
    minNodes: 4,
    sources: [RELEASED],
    rules: {
      readsAfter: ({ tentative, preparedBefore }) =>
        Math.max(preparedBefore, tentative?.sequence ?? 0),
    },
    options: { tentative: true, readOnly: true },
    script: {
      nodes: 4,
      // c1 does a put, then c2 does a get.
      seed: 3,
      clients: 2,
      liars: ['n1'],
      options: { tentative: true, read_only: true, checkpoint_interval: 1 },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...prepared(0, 'n1', 'n2', 'n4'),
        ...['n1', 'n2', 'n4'].map((node) => `deliver c1<-${node} ok`),
        // n3 has not heard of the write, and n1 denies it.
        'c2 invoke',
        'deliver n3<-c2 get',
        'deliver c2<-n3 ok',
        'deliver n3<-n1 PrePrepare',
        'deliver n3<-n2 Prepare',
        ...committed(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n2', 'n1', 'n3'),
        ...committed(0, 'n3', 'n1', 'n2'),
        'deliver n1<-c2 get',
        { lie: { message: 'c2<-n1 ok', field: 'response.value', value: null } },
        'deliver c2<-n1 ok',
        // View 1 begins at checkpoint 1, so n4 rolls the write back.
        'deliver n2<-n1 Checkpoint',
        'deliver n2<-n3 Checkpoint',
        ...view1WithoutN1.flatMap((step) =>
          step.startsWith('fire') ? [step.replace('fire', 'expire'), step] : [step],
        ),
        'deliver n4<-c2 get',
        'run 20ms',
      ],
    },
  },
];
