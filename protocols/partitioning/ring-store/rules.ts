/** The ring store's rules, from DeCandia et al. 2007 (D). A mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { isSameRing, type Membership } from './membership.ts';
import type { Version } from './messages.ts';

export const paperRules = {
  /** A replica accepts only newer versions: the last writer wins. */
  takes: (held: Version | undefined, version: Version): boolean =>
    held === undefined || isLater(version, held),

  /** D §4.8: a former owner keeps a key until all current owners have it. */
  keepsUntilTaken: true,

  /**
   * A confirmation counts only in the same ring. Otherwise the sender may have passed the key on.
   */
  counts: (own: Membership, theirs: Membership): boolean => isSameRing(own, theirs),
} satisfies Record<string, unknown>;

export type StoreRules = RulesOf<typeof paperRules>;

export function isLater(one: Version, other: Version): boolean {
  return one.at === other.at ? one.node > other.node : one.at > other.at;
}
