/** Bugs of progress. */
import {
  committed,
  delivered,
  executedWithoutN3,
  LIVE,
  prepared,
  RELEASED,
  SERVED,
  type PbftMutant,
} from './mutant.ts';
import { withoutResumedPrepares } from './unresumed-prepares.ts';
import { withParkedRequests } from './parked-requests.ts';

/** Outlasts the deadline of the checks, and a client's backoff beyond it. */
const WAIT = 'run 10s';
/** With this timeout, the deadline falls within a run of the default duration. */
const impatient = { view_change_ms: 100 };

/** n3 accepts the pre-prepare, and then leaves the view alone. */
const n3Leaves = ['deliver n3<-n1 PrePrepare', 'fire n3 view-change'];

export const correctedStallMutants: readonly PbftMutant[] = [
  {
    id: 'pbft-unprepared-batch-discarded',
    description:
      'A new view discards the batches that a replica has not prepared. A later view may order ' +
      'one that no running replica has.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { keepsBatches: false },
    script: {
      nodes: 4,
      options: impatient,
      steps: [
        // n3 and n4 accept the request, but only n1 is prepared.
        'request n1 put x 1',
        'drop n2<-n1 PrePrepare',
        ...prepared(0, 'n1', 'n3', 'n4').filter((step) => !/n[34]<-n[34]/.test(step)),
        // View 1 begins without the certificate of n1.
        'fire n3 view-change',
        'fire n4 view-change',
        'deliver n2<-n3 ViewChange',
        'deliver n2<-n4 ViewChange',
        'deliver n3<-n2 NewView',
        'deliver n4<-n2 NewView',
        'drop n2<-n3 Request',
        'drop n2<-n4 Request',
        // View 2 begins with it.
        'fire n3 view-change',
        'fire n4 view-change',
        'deliver n1<-n3 ViewChange view=2',
        'deliver n1<-n4 ViewChange view=2',
        'deliver n3<-n1 ViewChange view=2',
        'deliver n3<-n4 ViewChange view=2',
        'crash n1',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-timer-restarted-by-others',
    description:
      'Any execution restarts the view-change timer, so a primary can starve one client while ' +
      'it serves the others.',
    violates: [SERVED],
    needs: ['partition', 'clients'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { watchesOldest: false },
    script: {
      nodes: 4,
      clients: 1,
      options: impatient,
      steps: [
        'request n2 put y 2',
        'request n3 put y 3',
        'drop n1<-n2 Request',
        'drop n1<-n3 Request',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-parked-request-restarts-timer',
    description:
      'Any execution restarts the view-change timer if the oldest request has one of the next 32 ' +
      'numbers. A primary can put it there, and fill the gap slowly.',
    violates: [SERVED],
    needs: ['liar', 'clients'],
    minNodes: 4,
    deep: true,
    sources: ['Schism 0.13.0'],
    wrap: withParkedRequests,
  },
  {
    id: 'pbft-primary-has-no-timer',
    description:
      'A primary never times out, even if it lacks the commit of a replica that has left its view.',
    violates: [SERVED],
    needs: ['partition', 'crash'],
    minNodes: 4,
    sources: [RELEASED],
    rules: { primaryHasTimer: false },
    script: {
      nodes: 4,
      options: impatient,
      steps: [
        'request n1 put x 1',
        ...prepared(0, 'n1', 'n2', 'n4'),
        ...committed(0, 'n2', 'n1', 'n4'),
        'drop n1<-n4 Commit',
        ...n3Leaves,
        'crash n4',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-reordered-prepares-not-forwarded',
    description:
      'Replicas that executed a number in an earlier view never get a prepare that was lost in ' +
      'the new one. A replica that needs their commits stays behind.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { forwardsPrepares: false },
    script: {
      nodes: 4,
      options: impatient,
      steps: [
        'request n1 put x 1',
        ...prepared(0, 'n1', 'n3', 'n4'),
        ...committed(0, 'n3', 'n1', 'n4'),
        ...committed(0, 'n4', 'n1', 'n3'),
        'crash n1',
        'request n3 put y 2',
        'request n4 put y 3',
        'fire n3 view-change',
        'fire n4 view-change',
        'deliver n2<-n3 ViewChange',
        'deliver n2<-n4 ViewChange',
        'deliver n4<-n2 NewView',
        'drop n3<-n4 Prepare view=1',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-idle-replica-stays-behind',
    description:
      'An idle replica does not ask for what it has missed, although a full window waits for its ' +
      'checkpoint.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { catchesUpWhenIdle: false },
    script: {
      nodes: 4,
      options: { ...impatient, checkpoint_interval: 1, window: 1 },
      steps: [
        'isolate n3',
        'request n1 put x 1',
        ...executedWithoutN3(1),
        'drop n1<-n4 Checkpoint',
        'drop n2<-n4 Checkpoint',
        'crash n4',
        'heal partitions',
        'request n1 put x 2',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-idle-replica-misses-view',
    description:
      'An idle replica that has missed a view change never asks for the new view. A primary that ' +
      'needs its commit waits until another request arrives.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { asksForMissedView: false },
    script: {
      nodes: 4,
      options: impatient,
      steps: [
        // View 1 begins without n4, and executes two requests.
        'isolate n4',
        'request n2 put x 1',
        'drop n1<-n2 Request',
        'request n3 put y 2',
        'drop n1<-n3 Request',
        'fire n2 view-change',
        'fire n3 view-change',
        ...delivered('ViewChange', ['n1<-n2', 'n1<-n3', 'n2<-n1', 'n2<-n3']),
        ...delivered('NewView', ['n1<-n2', 'n3<-n2']),
        'run 50ms',
        // Only the primary still waits for the third.
        'request n2 put z 3',
        ...prepared(1, 'n2', 'n1', 'n3', 3),
        ...committed(1, 'n3', 'n1', 'n2', 3),
        'drop n2<-n1 Commit view=1 seq=3',
        'crash n1',
        'heal partitions',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-checkpoint-proof-shut-out',
    description:
      'A lagging replica takes the proof of a checkpoint only vote by vote. It discards those of ' +
      'signers that have voted again, and stays behind although the primary needs it.',
    violates: [LIVE],
    needs: ['partition', 'crash'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { fetchesProof: false },
    script: {
      nodes: 4,
      options: { ...impatient, checkpoint_interval: 1, window: 1 },
      steps: [
        // Checkpoint 2 becomes stable, above the window of n3.
        'isolate n3',
        'request n1 put x 1',
        'run 50ms',
        'request n1 put x 2',
        'run 50ms',
        // Checkpoint 3 needs the vote of n3, which hears of it first.
        'request n1 put x 3',
        ...executedWithoutN3(3),
        'drop n1<-n4 Checkpoint',
        'drop n2<-n4 Checkpoint',
        'crash n4',
        'heal partitions',
        'request n1 put x 4',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-tentative-not-awaited',
    description:
      'After a restart, a replica repeats its tentative reply to a retry, but does not wait for ' +
      'the request to commit.',
    violates: [SERVED],
    needs: ['partition', 'crash', 'clients'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { awaitsTentative: false },
    options: { tentative: true },
    script: {
      nodes: 4,
      seed: 2,
      clients: 1,
      options: { ...impatient, tentative: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...prepared(0, 'n1', 'n2', 'n4').filter((step) => !step.startsWith('deliver n1<-')),
        ...n3Leaves,
        'crash n1',
        ...['n2', 'n4'].flatMap((node) => [`crash ${node}`, `restart ${node}`]),
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-readonly-lone-replica',
    description:
      'Clients wait for a quorum of replies, but no replica follows one that has left the view ' +
      'alone. If f others are silent, the client waits forever.',
    violates: [SERVED],
    needs: ['partition', 'crash', 'clients'],
    minNodes: 4,
    sources: [RELEASED, 'Berger et al., arXiv 2107.11144'],
    rules: { joinsForClient: false },
    options: { readOnly: true },
    script: {
      nodes: 4,
      seed: 2,
      clients: 1,
      options: { ...impatient, read_only: true },
      steps: [
        'c1 invoke',
        'deliver n1<-c1 put',
        ...executedWithoutN3(1),
        'drop c1<-n4 ok',
        ...n3Leaves,
        'crash n4',
        WAIT,
      ],
    },
  },
  {
    id: 'pbft-client-asks-only-primary',
    description:
      'A client that does not retry sends every request to the same primary, even a dead one.',
    violates: [SERVED],
    needs: ['crash', 'clients', 'no-retry'],
    minNodes: 4,
    sources: [RELEASED],
    rules: { doubtsSilentPrimary: false },
  },
  {
    id: 'pbft-newer-request-queues-last',
    description:
      "A client's newer request goes to the end of the primary's queue. Under overload, one that " +
      'keeps giving up never reaches the front.',
    violates: [SERVED],
    needs: ['clients', 'no-retry'],
    minNodes: 4,
    deep: true,
    sources: [RELEASED],
    rules: { primaryKeepsPlaces: false },
  },
  {
    id: 'pbft-vc-timeout-truncated',
    description:
      'The view-change timeout is cut to whole milliseconds before it is doubled, so one below ' +
      '1 ms never grows.',
    violates: [LIVE],
    needs: [],
    minNodes: 4,
    sources: [RELEASED],
    rules: {
      timeoutMs: ({ viewChangeMs }, failures) =>
        viewChangeMs << Math.min(12, Math.max(0, failures - 1)),
    },
    options: { viewChangeMs: 0.5 },
    script: {
      nodes: 4,
      latencyMs: 2,
      options: { view_change_ms: 0.5 },
      steps: ['request n1 put x 1', 'run 1200ms'],
    },
  },
  {
    id: 'pbft-restart-never-prepares',
    description:
      'A backup that crashes after the first write of a view takes its stored pre-prepares for ' +
      'answered ones, and never prepares them.',
    violates: ['pbft/restart-prepares'],
    needs: ['crash', 'disk'],
    minNodes: 4,
    deep: true,
    sources: ['Schism 0.15.0'],
    wrap: withoutResumedPrepares,
    script: {
      nodes: 4,
      syncMs: 1,
      steps: [
        'request n1 put x 1',
        'run 100ms',
        'crash n1',
        'request n3 put y 2',
        'request n4 put y 3',
        'fire n3 view-change',
        'fire n4 view-change',
        'deliver n3 disk',
        'deliver n4 disk',
        ...delivered('ViewChange', ['n2<-n3', 'n2<-n4']),
        'deliver n2 disk',
        'deliver n2 disk',
        'deliver n3<-n2 NewView',
        'deliver n3 disk',
        'crash n3',
        'restart n3',
      ],
    },
  },
];
