/** The context of a coordinator's handlers, and how they send commands to the groups. */
import type { Command } from '../../../sim/engine/index.ts';
import type { Host } from '../../common/index.ts';
import type { ReplicatedRules } from './rules.ts';
import { groupOf, type ReplicatedEffects, type ReplicatedState } from './state.ts';

/** The purpose of a command: `id` is the transaction and `key` the row. */
export type Tag = { readonly id: string; readonly why: string; readonly key: string };

export interface Context {
  readonly host: Host;
  readonly rules: ReplicatedRules;
  readonly state: ReplicatedState;
  readonly effects: ReplicatedEffects;
}

/** Sends a command to the group that stores `place`, which is a row or a record. */
export function ask(
  { host, state, effects }: Context,
  place: string,
  command: Command,
  tag: Tag,
): void {
  host.ask(state, groupOf(state, place), command, tag, effects);
}
