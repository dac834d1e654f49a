/** Bugs of safety. */
import {
  AGREEMENT,
  committed,
  delivered,
  executedWithoutN3,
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

/** Two of three replicas are a quorum. The primary executes, and in the last step the backup. */
function executedByTwo(view: number, primary: string, backup: string, seq: number): string[] {
  const where = `view=${view} seq=${seq}`;
  return [
    `deliver ${backup}<-${primary} PrePrepare ${where}`,
    `deliver ${primary}<-${backup} Prepare ${where}`,
    ...delivered(`Commit ${where}`, [`${primary}<-${backup}`, `${backup}<-${primary}`]),
  ];
}

function readBy(client: string, a: string, b: string): string[] {
  return [
    `${client} invoke`,
    ...delivered('get', [`${a}<-${client}`, `${b}<-${client}`]),
    ...delivered('ok', [`${client}<-${a}`, `${client}<-${b}`]),
  ];
}

export const correctedMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-numbers-unchecked',
    description:
      'A replica accepts numbers that are not integers. A vote for "1" hides number 1 in its ' +
      'log, so it accepts a second pre-prepare there.',
    violates: [AGREEMENT],
    needs: ['liar', 'partition'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { hasWholeNumbers: () => true },
    script: {
      nodes: 4,
      liars: ['n1'],
      steps: [
        'request n1 put x 1',
        ...prepared(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n2', 'n1', 'n3'),
        { lie: { message: 'n3<-n1 Commit', field: 'sequence', value: '1' } },
        'deliver n3<-n1 Commit',
        ...['n1 PrePrepare', 'n1 Commit', 'n3 Prepare', 'n3 Commit'].map(
          (message) => `drop n4<-${message}`,
        ),
        // n1 tells n3 and n4 that the second request has number 1 too.
        'request n1 put x 2',
        ...['n3', 'n4'].flatMap((node) => [
          { lie: { message: `${node}<-n1 PrePrepare`, field: 'sequence', value: 1, also: true } },
          `deliver ${node}<-n1 PrePrepare view=0 seq=1`,
        ]),
        ...prepared(0, 'n1', 'n2', 'n4', 2),
        { lie: { message: 'n4<-n1 Commit', field: 'sequence', value: 1 } },
        'run 50ms',
      ],
    },
  },
  {
    id: 'pbft-fetched-signature-unchecked',
    description:
      'With authenticators, a replica does not verify the signatures in a fetched batch.',
    violates: [VALIDITY],
    needs: ['liar', 'partition'],
    minNodes: 4,
    deep: true,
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
    deep: true,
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
        { lie: { message: 'c2<-n1 ok', field: 'response.span.first', value: 0 } },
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
  {
    id: 'pbft-reply-type-unchecked',
    description:
      'A reply of an unknown type matches one with the same value. If it comes last, the client ' +
      'reports that a write has failed, although it took effect.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { comparesTypes: false },
    script: {
      nodes: 4,
      liars: ['n4'],
      // c1 does a put, then c2 does a get.
      seed: 5,
      clients: 2,
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...executedWithoutN3(1),
        'deliver c1<-n1 ok',
        {
          lie: {
            message: 'c1<-n4 ok',
            field: 'response',
            value: { type: 'refused', code: 'REFUSED', value: null },
          },
        },
        'deliver c1<-n4 REFUSED',
        'c2 invoke',
        'deliver n1<-c2 get',
        ...executedWithoutN3(2),
        ...delivered('ok', ['c2<-n1', 'c2<-n2']),
      ],
    },
  },
  {
    id: 'pbft-readonly-recurring-value',
    description:
      'Read-only replies match by their values alone. If a key returns to an earlier value, a ' +
      'lagging replica completes a read of a write that a later read misses.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'deletes', 'partition'],
    minNodes: 3,
    deep: true,
    sources: [RELEASED],
    rules: { comparesSpans: false },
    options: { readOnly: true },
    script: {
      nodes: 3,
      // c1 does a put and a delete, then c2 and c3 each do a get.
      seed: 53,
      clients: 3,
      operations: { kind: 'map', keys: 1, deletes: 0.5 },
      options: { read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...executedByTwo(0, 'n1', 'n2', 1),
        ...delivered('ok', ['c1<-n1', 'c1<-n2']),
        // Only n1 executes the delete. n3 has not even heard of the put.
        'c1 invoke',
        'deliver n1<-c1 delete',
        ...executedByTwo(0, 'n1', 'n2', 2).slice(0, -1),
        ...readBy('c2', 'n1', 'n3'),
        'deliver n3<-n1 PrePrepare seq=1',
        'deliver n3<-n1 Commit seq=1',
        ...readBy('c3', 'n2', 'n3'),
      ],
    },
  },
  {
    id: 'pbft-readonly-undone-reply',
    description:
      'A tentative reply that was rolled back counts together with final ones. Its replica then ' +
      'answers a read without the completed write.',
    violates: [LINEARIZABLE],
    needs: ['clients', 'partition'],
    minNodes: 3,
    deep: true,
    sources: [RELEASED],
    rules: { separatesTentative: false },
    options: { tentative: true, readOnly: true },
    script: {
      nodes: 3,
      // c1 does a put, then c2 does a get.
      seed: 4,
      clients: 2,
      options: { tentative: true, read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        'deliver n3<-n1 PrePrepare',
        'deliver c1<-n3 ok',
        // n3 rolls the write back, and view 1 gives its number to another request.
        'request n2 put y 2',
        'fire n2 view-change',
        ...delivered('ViewChange', ['n1<-n2', 'n2<-n1']),
        ...delivered('NewView', ['n1<-n2', 'n3<-n2']),
        'deliver n2<-n1 Request',
        ...executedByTwo(1, 'n2', 'n3', 1),
        // Only n2 executes the write at number 2, and its first reply is final.
        'deliver n1<-n2 PrePrepare view=1 seq=2',
        'deliver n2<-n1 Commit view=1 seq=2',
        'deliver n2<-n1 Prepare view=1 seq=2',
        'deliver c1<-n2 ok',
        ...readBy('c2', 'n1', 'n3'),
      ],
    },
  },
];
