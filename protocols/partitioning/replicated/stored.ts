/** An owner's state as one plain value of its group's state machine, which Raft snapshots. */
import { deepFreeze, merged, type Plain } from '../../../sim/engine/index.ts';
import { Machine, type MachineSnapshot } from '../../common/index.ts';
import type { RangeTimer } from '../ranges/messages.ts';
import type { RangeOptions } from '../ranges/options.ts';
import type { Held, RangeState } from '../ranges/state.ts';

export const OWNER_KEY = 'owner';

export type OwnerTimer = { readonly name: RangeTimer; readonly ms: number };

export interface Stored {
  readonly held: readonly (Omit<Held, 'machine'> & { readonly machine: MachineSnapshot })[];
  readonly rest: Omit<RangeState, 'held' | 'nodes' | 'options'>;
  readonly timers: readonly OwnerTimer[];
  /** The term of the last input. */
  readonly term: number;
}

/** Null until the group has applied its first input. */
export function storedIn(value: Plain | undefined): Stored | null {
  return (value ?? null) as Stored | null;
}

export function store(state: RangeState, timers: readonly OwnerTimer[], term: number): Stored {
  const { held, nodes: _nodes, options, ...rest } = state;
  // Only balancing reads and resets the counts.
  if (!options.balance) rest.counts = [];
  const ranges = held.map((range) => ({ ...range, machine: range.machine.snapshot() }));
  return deepFreeze({ held: ranges, rest, timers, term });
}

/** A copy that handlers may change. */
export function restore(stored: Stored, options: RangeOptions): RangeState {
  const rest = JSON.parse(JSON.stringify(stored.rest)) as Stored['rest'];
  const held = stored.held.map((range) => ({ ...range, machine: Machine.restore(range.machine) }));
  return merged(rest, { held, nodes: options.owners ?? [], options });
}
