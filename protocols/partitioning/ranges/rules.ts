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
} satisfies Record<string, unknown>;

export type RangeRules = RulesOf<typeof rules>;
