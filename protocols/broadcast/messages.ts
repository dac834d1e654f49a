/** Posts, and the places that a sequencer gives them. */
import type { Effects, NodeId } from '../../sim/engine/index.ts';

/** How many posts of each node: a vector clock that counts posts only. */
export type Counts = { readonly [node: NodeId]: number };

export interface Post {
  readonly type: 'Post';
  readonly author: NodeId;
  /** The author's posts are 1, 2, 3, … */
  readonly number: number;
  readonly text: string;
  /** What the author had delivered before. */
  readonly after: Counts;
}

/** Total order: this post is the one at this place. */
interface Place {
  readonly type: 'Place';
  readonly place: number;
  readonly post: string;
}

export type BroadcastMessage = Post | Place;
export type BroadcastEffects = Effects<BroadcastMessage, never>;

/** Names a post: `n1/2`. */
export function idOf({ author, number }: Post): string {
  return `${author}/${number}`;
}

export function describeMessage(message: BroadcastMessage): string {
  if (message.type === 'Place') return `${message.post} is number ${message.place}`;
  return `${idOf(message)} ${JSON.stringify(message.text)}`;
}
