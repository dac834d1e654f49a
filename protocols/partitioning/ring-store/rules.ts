/** The rules of a store on a ring, after DeCandia et al. 2007 (D); a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { isSameRing, type Membership } from './membership.ts';
import type { Version } from './messages.ts';

export const paperRules = {
  /** A replica never goes back: the last writer wins. */
  takes: (held: Version | undefined, version: Version): boolean =>
    held === undefined || isLater(version, held),

  /** D §4.8: who does not own a key any more keeps it until all its owners have it. */
  keepsUntilTaken: true,

  /** Who confirms a copy in another ring may have given it away since. */
  counts: (own: Membership, theirs: Membership): boolean => isSameRing(own, theirs),
} satisfies Record<string, unknown>;

export type StoreRules = RulesOf<typeof paperRules>;

export function isLater(one: Version, other: Version): boolean {
  return one.at === other.at ? one.node > other.node : one.at > other.at;
}
