/** The rules of range partitioning, one function each; a mutant replaces one. */
import type { NodeId } from '../../../sim/engine/index.ts';
import type { Host, RulesOf } from '../../common/index.ts';
import type { RangeEffects } from './messages.ts';
import type { Route } from './routes.ts';
import type { Held, RangeState } from './state.ts';

export const rules = {
  /** Bigtable (2006) §5.1, CockroachDB: an owner answers only if the route's epoch is its own. */
  serves: ({ phase, epoch }: Held, asked: number): boolean =>
    phase === 'serving' && epoch === asked,

  /** MIT 6.5840, lab 5: an owner stops serving a range before it copies the contents. */
  freezes: true,

  /** A delayed copy must not overwrite state that the receiver has served since. */
  takesTransfer: (held: Held | undefined, epoch: number): boolean =>
    held === undefined || held.epoch < epoch,

  /** A transfer may be lost, so the owner repeats it until the next owner confirms it. */
  resendsTransfer: true,

  /** The holder of an incoming range asks the directory again only after an answer. */
  awaitsDirectory: true,

  /** A node finds a range by its first key, so a split replaces an old copy that starts there. */
  splitReplacesOldCopy: true,

  /** A node that knows no leader of the directory asks each member in turn. */
  asksEveryMember: true,
} satisfies Record<string, unknown>;

export type PaperRules = RulesOf<typeof rules>;

/** The functions that steps.ts lists. */
export interface Steps {
  extentOf(held: Held): { start: string; end?: string | null };
  forgetMoved(state: RangeState, held: Held): void;
  hasMovedOn(route: Route, held: Held): boolean;
  transfer(host: Host, state: RangeState, held: Held, to: NodeId, effects: RangeEffects): void;
}

/** What a handler is given: the rules above, and the functions of steps.ts. */
export interface RangeRules extends PaperRules, Steps {}
