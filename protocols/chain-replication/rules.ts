/**
 * The rules of the paper, one function each: van Renesse and Schneider, Chain Replication, 2004.
 * `chainReplication` builds the protocol from them, and a mutant replaces one.
 */
import type { ChainOptions } from './options.ts';

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  /** §3: the master numbers chains by epoch. Messages from another epoch are ignored. */
  isFenced: (epoch: number, ownEpoch: number): boolean => epoch !== ownEpoch,

  /** §2, Update Propagation: a server's history is a prefix of its predecessor's, without gaps. */
  followsOn: (previousIndex: number, lastIndex: number): boolean => previousIndex <= lastIndex,

  /** §2: the tail answers, because by then every server has the update. */
  answers: (_isHead: boolean, isTail: boolean): boolean => isTail,

  /** §3.3: a server becomes the tail only when it has everything that the current tail has. */
  isCaughtUp: (index: number, lastIndex: number): boolean => index >= lastIndex,

  /**
   * §3.3: the tail does not wait for a moment without updates, which a load never gives. Once the
   * joining server has the history from before its join, the tail acknowledges no further update.
   */
  drainsForJoiner: true,

  /** A tail that may have been removed reads only after the master has confirmed it. */
  confirmsReads: (options: ChainOptions): boolean => options.reads === 'confirmed',

  /** A tail that is handing over stops answering, and persists that fact. */
  stopsBeforeHandingOver: true,

  /** A server forwards an update only after it is on its own disk. */
  forwardingWaitsForDisk: true,
} satisfies Record<string, unknown>;

/** Boolean literals are widened so that a mutant can flip them. */
export type ChainRules = {
  readonly [Rule in keyof typeof paperRules]: (typeof paperRules)[Rule] extends boolean
    ? boolean
    : (typeof paperRules)[Rule];
};
