/** What a Raft mutant is: its rules and its options. */
import type { Mutant, NodeId } from '../../../sim/engine/index.ts';
import type { Raft } from '../index.ts';
import type { RaftEffects } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import type { RaftRules } from '../rules.ts';
import type { RaftState } from '../state.ts';

export interface RaftMutant extends Mutant {
  readonly rules?: Partial<RaftRules>;
  /** Handlers that do otherwise, where the error is no rule of the paper turned around. */
  readonly handlers?: (clean: Raft) => Partial<Raft>;
  /** Replaces the list of durable fields. */
  readonly durable?: readonly (keyof RaftState)[];
  readonly options?: Partial<RaftOptions>;
  /** What a search asks leaders for beside operations: the administrator's part in the error. */
  readonly requests?: readonly { readonly type: string; readonly [field: string]: string }[];
}

/** The same effects but for some, which a mutant has of its own. */
export function otherwise(effects: RaftEffects, own: Partial<RaftEffects>): RaftEffects {
  return Object.assign(Object.create(effects) as RaftEffects, own);
}

/** What a mutant does around a handler: it calls `handle`, with effects of its own if it likes. */
type Around = (
  state: RaftState,
  effects: RaftEffects,
  handle: (effects: RaftEffects) => void,
) => void;

/** All handlers of messages, timers, requests and ended writes, with the same done around each. */
export function aroundAll(clean: Raft, act: Around): Partial<Raft> {
  const messages = Object.entries(clean.onMessage).map(([type, handle]) => {
    const around = (state: RaftState, from: NodeId, message: never, effects: RaftEffects) =>
      act(state, effects, (own) => handle(state, from, message, own));
    return [type, around] as const;
  });
  const timers = Object.entries(clean.onTimer).map(([timer, handle]) => {
    const around: typeof handle = (state, effects, key) =>
      act(state, effects, (own) => handle(state, own, key));
    return [timer, around] as const;
  });
  return {
    onMessage: Object.fromEntries(messages) as unknown as Raft['onMessage'],
    onTimer: Object.fromEntries(timers) as Raft['onTimer'],
    onRequest: (state, request, effects) =>
      act(state, effects, (own) => clean.onRequest(state, request, own)),
    onPersisted: (state, token, effects) =>
      act(state, effects, (own) => clean.onPersisted?.(state, token, own)),
  };
}

/** Effects with which nothing that is sent waits for the disk. */
export function withoutBarrier(effects: RaftEffects): RaftEffects {
  return otherwise(effects, { persist: () => effects.persist({ barrier: false }) });
}
