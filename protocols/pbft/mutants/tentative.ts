/** Mutants of tentative execution: Castro and Liskov, §5.1. */
import { LINEARIZABLE, prepared, view2WithoutN2, type PbftMutant } from './mutant.ts';

/** The message in which n1 hides what it has prepared. */
const claim = 'n3<-n1 ViewChange view=2';

export const tentativeMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-tentative-no-rollback',
    description: 'A replica does not roll back a tentative execution when a new view replaces it.',
    violates: ['pbft/tentative-justified', 'pbft/checkpoint-agreement'],
    needs: ['partition'],
    minNodes: 4,
    sources: ['Castro and Liskov §5.1'],
    remark:
      "The replica enters the new view with a state that it should have rolled back. Replicas' " +
      'states are compared only at the next checkpoint.',
    rules: { undoesTentative: false },
    options: { tentative: true },
    script: {
      nodes: 4,
      options: { tentative: true },
      steps: [
        'request n1 put x 1',
        'deliver n2<-n1 PrePrepare',
        'deliver n3<-n1 PrePrepare',
        'deliver n2<-n3 Prepare',
        ...view2WithoutN2,
        'deliver n2<-n3 NewView',
      ],
    },
  },
  {
    id: 'pbft-tentative-f1',
    description: 'A client accepts f + 1 tentative replies as if they were committed.',
    violates: [LINEARIZABLE, 'pbft/believed-is-prepared'],
    needs: ['liar', 'clients'],
    minNodes: 4,
    sources: ['Castro and Liskov §5.1'],
    rules: { tentativeRepliesNeeded: (_nodes, faults) => faults + 1 },
    options: { tentative: true },
    script: {
      nodes: 4,
      // c1 does a put, then c2 does a get.
      seed: 3,
      clients: 2,
      liars: ['n1'],
      options: { tentative: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        // All but n4's own certificate.
        ...prepared(0, 'n1', 'n2', 'n4').filter((step) => !step.startsWith('deliver n4<-n2')),
        'deliver c1<-n1 ok',
        'deliver c1<-n2 ok',
        'c2 invoke',
        'fire c2 timeout',
        'fire c2 retry',
        'deliver n3<-c2 get',
        ...view2WithoutN2.flatMap((step) =>
          step === `deliver ${claim}`
            ? [{ lie: { message: claim, field: 'prepared', value: [] } }, step]
            : [step],
        ),
        ...prepared(2, 'n3', 'n1', 'n4'),
        'deliver c2<-n3 ok',
        'deliver c2<-n4 ok',
      ],
    },
  },
  {
    id: 'pbft-readonly-tentative',
    description:
      'A read returns the committed state, although a tentative write may already have completed.',
    violates: [LINEARIZABLE],
    needs: ['clients'],
    minNodes: 4,
    sources: ['Castro and Liskov §5.1'],
    rules: { readsAfter: () => 0 },
    options: { tentative: true, readOnly: true },
    script: {
      nodes: 4,
      seed: 2,
      clients: 2,
      options: { tentative: true, read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...prepared(0, 'n1', 'n2', 'n3'),
        ...['n1', 'n2', 'n3'].map((node) => `deliver c1<-${node} ok`),
        'c2 invoke',
        ...['n2', 'n3', 'n4'].map((node) => `deliver ${node}<-c2 get`),
        ...['n2', 'n3', 'n4'].map((node) => `deliver c2<-${node} ok`),
      ],
    },
  },
];
