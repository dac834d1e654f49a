/** Clocks that run apart, as far as a protocol that leans on them allows. */
import type { World } from '../engine/index.ts';
import type { FaultModel } from '../faults/index.ts';
import type { Rng } from './rng.ts';

/** A world, or what it is made of. */
type Leaning = Pick<World, 'protocol' | 'options'>;

/**
 * By how many millionths a search lets clocks run fast or slow; null: safety does not lean on
 * clocks, so nothing is to be found in them.
 */
export function driftBoundOf({ protocol, options }: Leaning): number | null {
  return protocol.driftBoundPpm?.(options) ?? null;
}

/** From now on each clock is fast or slow, by faults that have names. */
export function driftClocks(world: World, rng: Rng, model?: FaultModel): void {
  const bound = driftBoundOf(world) ?? 0;
  if (bound === 0) return;
  for (const node of model === undefined ? world.nodeIds : (model['clock-drift'] ?? [])) {
    const ppm = rng.below(2) === 0 ? bound : -bound;
    const drift = { kind: 'clock-drift', nodes: [node], ppm } as const;
    world.perform(world.scheduleFault(world.now, drift));
  }
}
