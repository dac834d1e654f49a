/** Posts, and the sequence numbers that a sequencer assigns to them. */
import type { Effects, NodeId } from '../../sim/engine/index.ts';

/** The number of posts by each node: a vector clock that counts only posts. */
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

/** Total order: assigns a sequence number to a post. */
interface Place {
  readonly type: 'Place';
  readonly place: number;
  readonly post: string;
}

export type BroadcastMessage = Post | Place;
export type BroadcastEffects = Effects<BroadcastMessage, never>;

/** A post's id, such as `n1/2`. */
export function idOf({ author, number }: Post): string {
  return `${author}/${number}`;
}

export function describeMessage(message: BroadcastMessage): string {
  if (message.type === 'Place') return `${message.post} is number ${message.place}`;
  return `${idOf(message)} ${JSON.stringify(message.text)}`;
}
