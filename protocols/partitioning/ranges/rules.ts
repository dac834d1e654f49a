/** The rules of range partitioning, one function each; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import type { Held } from './state.ts';

export const rules = {
  /** Bigtable (2006) §5.1, CockroachDB: an owner answers only if the route's epoch is its own. */
  serves: ({ phase, epoch }: Held, asked: number): boolean =>
    phase === 'serving' && epoch === asked,

  /** MIT 6.5840, lab 5: an owner stops serving a range before it copies the contents. */
  freezes: true,

  /** The old owner forgets the range once the directory names the new one. */
  forgetsMoved: true,

  /** The directory names the new owner only after the range is on that node's disk. */
  waitsForTransfer: true,

  /** A delayed copy must not overwrite state that the receiver has served since. */
  takesTransfer: (held: Held | undefined, epoch: number): boolean =>
    held === undefined || held.epoch < epoch,

  /** A transfer may be lost, so the owner repeats it until the next owner confirms it. */
  resendsTransfer: true,

  /** MIT 6.5840, lab 5: client sessions move with a range, so the next owner knows retries. */
  movesSessions: true,

  /** Routes that lack a range may be older than the range. Only their epoch tells. */
  keepsCopyNewerThanRoutes: true,

  /** The holder of an incoming range asks the directory again only after an answer. */
  awaitsDirectory: true,

  /**
   * Between ticks, a router resends only on new routes. An owner that is behind the directory
   * refuses the current ones, and each refusal would bring back all open requests.
   */
  awaitsNewRoutes: true,

  /** A range's answer to a scan says where the range ends, because the routes may have changed. */
  scanTellsEnd: true,

  /** A node finds a range by its first key, so a split replaces an old copy that starts there. */
  splitReplacesOldCopy: true,

  /** Every request to the directory follows a hint to its leader. */
  redirectsEach: true,

  /** A node that knows no leader of the directory asks each member in turn. */
  asksEveryMember: true,
} satisfies Record<string, unknown>;

export type RangeRules = RulesOf<typeof rules>;
