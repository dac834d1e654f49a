/** Helpers that the invariants of ranges use to read node states. */
import type { WorldView } from '../../../../sim/engine/index.ts';
import type { Held, RangeState } from '../state.ts';

/** A key interval. A null `end` means unbounded. */
export type Extent = Pick<Held, 'start' | 'end'>;

/** Null while the node is down. */
export function stateOf(world: WorldView, node: number): RangeState | null {
  return (world.nodes[node]?.state ?? null) as RangeState | null;
}

export function hasKey({ start, end }: Extent, key: string): boolean {
  return start <= key && (end === null || key < end);
}

/** `[k2..k5) @3` */
export function describeRange({ start, end, epoch }: Omit<Held, 'machine'>): string {
  return `[${start}..${end ?? ''}) @${epoch}`;
}
