/** Sets the clocks of a run wrong, as far as its protocol tolerates that. */
import { driftBoundOf, FAR_STEP_US, type FaultModel } from '../faults/index.ts';
import type { World } from '../engine/index.ts';
import type { Rng } from './rng.ts';

/** Few protocols compare the clocks of two nodes, so most runs leave them alone. */
const SKEW_ONE_IN = 4;

/** Makes each clock fast or slow by the full bound, through recorded faults. */
export function driftClocks(world: World, rng: Rng, model?: FaultModel): void {
  const bound = driftBoundOf(world) ?? 0;
  if (bound === 0) return;
  for (const node of model === undefined ? world.nodeIds : (model['clock-drift'] ?? [])) {
    const ppm = rng.below(2) === 0 ? bound : -bound;
    const drift = { kind: 'clock-drift', nodes: [node], ppm } as const;
    world.perform(world.scheduleFault(world.now, drift));
  }
}

/**
 * Sometimes starts all clocks below zero, if the protocol depends on clocks. Only the differences
 * between the readings of one clock have a meaning.
 */
export function setClocksBack(world: World, rng: Rng): void {
  if (driftBoundOf(world) === null || rng.below(SKEW_ONE_IN) > 0) return;
  const fault = { kind: 'clock-step', nodes: world.nodeIds, byUs: -FAR_STEP_US } as const;
  world.perform(world.scheduleFault(world.now, fault));
}

/** Longer than most runs, so that the other clocks do not catch up with a timestamp. */
const SKEW_US = 5_000_000;

/** Sometimes sets one clock ahead, unless the protocol depends on clocks. */
export function skewClocks(world: World, rng: Rng): void {
  if (driftBoundOf(world) !== null || rng.below(SKEW_ONE_IN) > 0) return;
  const nodes = [world.nodeIds[rng.below(world.nodeIds.length)] as string];
  world.perform(world.scheduleFault(world.now, { kind: 'clock-step', nodes, byUs: SKEW_US }));
}
