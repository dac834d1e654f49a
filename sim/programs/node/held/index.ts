/**
 * Finds what a process holds at the end of a failed run. It is replayed with hooks that a search
 * never has, so this costs a search nothing.
 */
import type { Process } from '../../machine/index.ts';
import { Emitters, type UnhandledError } from './emitters.ts';
import { Hooks } from './hooks.ts';
import { Pools, type PoolState } from './pools.ts';
import { Responses, type UnreadResponse } from './responses.ts';

export interface Holdings {
  readonly pools: readonly PoolState[];
  readonly unread: readonly UnreadResponse[];
  /** The last `error` event that had no listener, if it came in the tick that ended the process. */
  readonly unhandled: UnhandledError | null;
}

export function findHoldings(life: Process): Holdings {
  const hooks = new Hooks();
  const emitters = new Emitters(hooks);
  const responses = new Responses(hooks, emitters);
  const pools = new Pools(hooks);
  hooks.during(() =>
    life.replay?.(({ steady }) => {
      responses.sample();
      emitters.endTick();
      hooks.now = steady;
    }),
  );
  responses.sample();
  return { pools: pools.states(), unread: responses.unread(), unhandled: emitters.unhandled };
}
