/** Mutants that deliver posts in the wrong order. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { broadcast, type Broadcast } from './index.ts';
import { paperRules, type BroadcastRules } from './rules.ts';
import type { Order } from './state.ts';

export interface BroadcastMutant extends RuleMutant<BroadcastRules> {
  /** The delivery order that exposes the bug. */
  readonly order: Order;
}

export const broadcastMutants: readonly BroadcastMutant[] = [
  {
    id: 'broadcast-no-context',
    description: 'A node delivers a post before the posts that its author had seen.',
    violates: ['broadcast/causal-order'],
    needs: ['requests', 'reorder'],
    minNodes: 3,
    sources: ['Birman, Schiper and Stephenson, ACM TOCS 9(3), 1991, §5.1'],
    order: 'causal',
    rules: { hasContext: () => true },
    script: {
      nodes: 3,
      steps: [
        'request n1 post text=question',
        'deliver n2<-n1 Post',
        'request n2 post text=answer',
        'deliver n3<-n2 Post',
      ],
    },
  },
  {
    id: 'broadcast-no-numbers',
    description: "A node delivers an author's posts in arrival order.",
    violates: ['broadcast/fifo-order'],
    needs: ['requests', 'reorder'],
    minNodes: 2,
    sources: ['Hadzilacos and Toueg, TR 94-1425, §3.2'],
    order: 'fifo',
    rules: { isNextOfAuthor: () => true },
    script: {
      nodes: 2,
      options: { order: 'fifo' },
      steps: [
        'request n1 post text=first',
        'request n1 post text=second',
        'deliver n2<-n1 Post n1/2',
      ],
    },
  },
  {
    id: 'broadcast-two-sequencers',
    description: 'Every node acts as the sequencer.',
    violates: ['broadcast/total-order'],
    needs: ['requests'],
    minNodes: 2,
    sources: ['Kaashoek et al., An Efficient Reliable Broadcast Protocol, 1989 (one sequencer)'],
    order: 'total',
    rules: { isSequencer: () => true },
    script: {
      nodes: 2,
      options: { order: 'total' },
      steps: ['request n1 post text=yes', 'request n2 post text=no'],
    },
  },
];

export function mutatedBroadcast(ids: readonly string[]): Broadcast {
  return broadcast(withMutants(paperRules, broadcastMutants, ids));
}
