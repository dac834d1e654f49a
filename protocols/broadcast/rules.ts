/** When a post may be delivered: Hadzilacos and Toueg, TR 94-1425, 1994, §3. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Counts, Post } from './messages.ts';

export const paperRules = {
  /** FIFO order: an author's posts come in the order in which it made them. */
  isNextOfAuthor: ({ author, number }: Post, counts: Counts): boolean =>
    number === (counts[author] ?? 0) + 1,

  /** Causal order (Birman, Schiper and Stephenson 1991): first what its author had seen. */
  hasContext: ({ after }: Post, counts: Counts): boolean =>
    Object.entries(after).every(([node, count]) => (counts[node] ?? 0) >= count),

  /** Total order: one node for all gives the places (Kaashoek et al. 1989). */
  isSequencer: (self: NodeId, nodes: readonly NodeId[]): boolean => self === nodes[0],
};

export type BroadcastRules = typeof paperRules;
