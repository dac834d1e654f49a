/** Everything a step of a coordinator needs, and how it asks the groups. */
import type { Command } from '../../../sim/engine/index.ts';
import type { Host } from '../../common/index.ts';
import type { ReplicatedRules } from './rules.ts';
import { groupOf, type ReplicatedEffects, type ReplicatedState } from './state.ts';

/** Why a group was asked; `id` is the transaction's, `key` the row's. */
export type Tag = { readonly id: string; readonly why: string; readonly key: string };

export interface Context {
  readonly host: Host;
  readonly rules: ReplicatedRules;
  readonly state: ReplicatedState;
  readonly effects: ReplicatedEffects;
}

/** Asks the group in which `place` lives: a row, or a record. */
export function ask(
  { host, state, effects }: Context,
  place: string,
  command: Command,
  tag: Tag,
): void {
  host.ask(state, groupOf(state, place), command, tag, effects);
}
