/** The phase of a check of progress, for a world that a test has played by hand. */
import type { Violation, World } from '../../sim/engine/index.ts';
import { playPhase } from '../../sim/progress/demands.ts';
import { defaultLiveness } from '../../sim/progress/plan.ts';

/** Only the nodes of `core` run. The world must use timed order, and is modified. */
export function demandProgress(
  world: World,
  core: readonly number[],
  options = defaultLiveness,
): Violation | null {
  playPhase(world, { ...options, core, hasPhase: true });
  return world.violation ?? world.finish();
}
