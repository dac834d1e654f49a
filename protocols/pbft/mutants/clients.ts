/** Mutants of the client, and of read-only requests: Castro and Liskov, §2, §4.1, §5.1. */
import { authenticate } from '../signatures.ts';
import { committed, LINEARIZABLE, LIVE, prepared, type PbftMutant } from './mutant.ts';

/** Read-only replies match by their values, as in the paper, so a lie need not change a span. */
const byValue = { comparesSpans: false };

/** c2's read-only request reaches three replicas. `old` claims that nothing was written. */
function readBy(old: string, a: string, b: string): (string | object)[] {
  return [
    'c2 invoke',
    ...[old, a, b].map((node) => `deliver ${node}<-c2 get`),
    { lie: { message: `c2<-${old} ok`, field: 'response.value', value: null } },
    ...[old, a, b].map((node) => `deliver c2<-${node} ok`),
  ];
}

/** In view 0 of seven replicas n1 to n5, a quorum, are prepared; n1 and n2 execute. */
function executedByFive(): string[] {
  const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const backups = five.slice(1);
  const others = (node: string) => five.filter((other) => other !== node);
  return [
    ...backups.map((node) => `deliver ${node}<-n1 PrePrepare`),
    ...five.flatMap((node) =>
      others(node)
        .filter((other) => other !== 'n1')
        .map((other) => `deliver ${node}<-${other} Prepare`),
    ),
    ...['n1', 'n2'].flatMap((node) =>
      others(node).map((other) => `deliver ${node}<-${other} Commit`),
    ),
  ];
}

export const clientMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-client-one-reply',
    description: 'A client accepts the first reply.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients'],
    minNodes: 4,
    sources: ['Castro and Liskov §2, §4.1'],
    rules: { repliesNeeded: () => 1 },
    script: {
      nodes: 4,
      clients: 1,
      liars: ['n1'],
      steps: [
        'c1 invoke',
        'deliver n1<-c1 get',
        ...prepared(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n1', 'n2', 'n3'),
        { lie: { message: 'c1<-n1 ok', field: 'response.value', value: 666 } },
        'deliver c1<-n1 ok',
      ],
    },
  },
  {
    id: 'pbft-client-f-replies',
    description:
      'A client accepts f matching replies, although all of them may be from Byzantine replicas.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients'],
    minNodes: 4,
    sources: ['Castro and Liskov §2, §4.1'],
    rules: { repliesNeeded: (faults) => faults },
    script: {
      // f = 2, so the client needs both Byzantine replicas' replies.
      nodes: 7,
      // The client's first operation is a get.
      seed: 3,
      clients: 1,
      liars: ['n1', 'n2'],
      steps: [
        'c1 invoke',
        'deliver n1<-c1 get',
        ...executedByFive(),
        { lie: { message: 'c1<-n1 ok', field: 'response.value', value: 666 } },
        { lie: { message: 'c1<-n2 ok', field: 'response.value', value: 666 } },
        'deliver c1<-n1 ok',
        'deliver c1<-n2 ok',
      ],
    },
  },
  {
    id: 'pbft-readonly-f1',
    description:
      'A read-only request needs only f + 1 matching replies, which may come from Byzantine ' +
      'and lagging replicas.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients'],
    minNodes: 4,
    sources: ['Castro and Liskov §5.1'],
    rules: { readRepliesNeeded: (_nodes, faults) => faults + 1, ...byValue },
    options: { readOnly: true },
    script: {
      nodes: 4,
      // c1 does a put, then c2 does a get.
      seed: 5,
      clients: 2,
      liars: ['n1'],
      options: { read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...prepared(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n2', 'n1', 'n3'),
        ...committed(0, 'n3', 'n1', 'n2'),
        'deliver c1<-n1 ok',
        'deliver c1<-n2 ok',
        'deliver c1<-n3 ok',
        ...readBy('n1', 'n4', 'n2').slice(0, -1),
      ],
    },
  },
  {
    id: 'pbft-readonly-write-f1',
    description: 'Read-only requests are enabled, but a write still completes after f + 1 replies.',
    violates: [LINEARIZABLE],
    needs: ['liar', 'clients'],
    minNodes: 4,
    sources: ['Berger et al., arXiv 2107.11144'],
    rules: { writeRepliesNeeded: (_nodes, faults) => faults + 1, ...byValue },
    options: { readOnly: true },
    script: {
      nodes: 4,
      seed: 8,
      clients: 2,
      liars: ['n1'],
      options: { read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...prepared(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n1', 'n2', 'n3'),
        ...committed(0, 'n2', 'n1', 'n3'),
        'deliver c1<-n1 ok',
        'deliver c1<-n2 ok',
        ...readBy('n1', 'n3', 'n4'),
      ],
    },
  },
  {
    id: 'pbft-mac-split',
    description:
      'A client never signs, and its MACs are valid for only one replica. The other replicas ' +
      'cannot verify the requests that this one orders.',
    violates: [LIVE],
    needs: ['clients'],
    minNodes: 4,
    sources: ['Clement et al., NSDI 2009 (Aardvark)'],
    rules: {
      proofOf: (request, effects) =>
        authenticate(request, {
          nodes: effects.nodes.slice(0, 1),
          sign: (payload) => effects.sign(payload),
        }),
    },
    options: { authenticators: true },
  },
  {
    id: 'pbft-readonly-liveness',
    description:
      'Clients wait for a quorum of replies, but a lagging replica gets no retransmissions. If ' +
      'f others are silent, the client waits forever.',
    violates: [LIVE],
    needs: ['crash', 'clients'],
    minNodes: 4,
    sources: ['Berger et al., arXiv 2107.11144'],
    rules: { helpsLaggards: false, joinsForClient: false },
    options: { readOnly: true },
  },
];
