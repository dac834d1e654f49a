/** What a node has posted, received and delivered. */
import type { Counts, Post } from './messages.ts';

export type Order = 'none' | 'fifo' | 'causal' | 'total';

export type BroadcastOptions = {
  readonly order: Order;
  /** `direct`: the author sends to all. `flood`: all send to all. `tree`: along tree edges. */
  readonly spread: 'direct' | 'flood' | 'tree';
};

export interface BroadcastState {
  /** How many posts this node has made. */
  posted: number;
  /** Posts in the order in which they were delivered. */
  delivered: Post[];
  /** How many posts of each author this node has delivered. */
  counts: Counts;
  /** Posts that were received but cannot be delivered yet. */
  waiting: Post[];
  /** Total order: the known post ids by sequence number. */
  places: Record<number, string>;
  /** How many messages this node has sent to spread posts. */
  sent: number;
  readonly options: BroadcastOptions;
}
