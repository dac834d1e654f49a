/** The ring store's rules, from DeCandia et al. 2007 (D). A mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { isSameRing, type Membership } from './membership.ts';
import type { StoreEffects, Version } from './messages.ts';
import type { StoreState } from './state.ts';

export const paperRules = {
  /** A replica accepts only newer versions: the last writer wins. */
  takes: (held: Version | undefined, version: Version): boolean =>
    held === undefined || isLater(version, held),

  /** In an empty ring no owner has a key, so its holder keeps it until a node joins. */
  keepsWithoutOwner: true,

  /** D §4.5: a read returns the newest of the answers. */
  readerTakes: (best: Version, answer: Version): boolean => isLater(answer, best),

  /** W or R. A ring with fewer owners than that needs only all of them. */
  quorum: (wanted: number, owners: number): number => Math.min(wanted, owners),

  /**
   * A confirmation counts only in the same ring. Otherwise the sender may have passed the key on.
   */
  counts: (own: Membership, theirs: Membership): boolean => isSameRing(own, theirs),
} satisfies Record<string, unknown>;

export type PaperRules = RulesOf<typeof paperRules>;

/** The functions that steps.ts lists. */
export interface Steps {
  forgetLate(rules: StoreRules, state: StoreState, effects: StoreEffects): void;
}

/** What a handler is given: the rules above, and the functions of steps.ts. */
export interface StoreRules extends PaperRules, Steps {}

function isLater(one: Version, other: Version): boolean {
  return one.at === other.at ? one.node > other.node : one.at > other.at;
}
