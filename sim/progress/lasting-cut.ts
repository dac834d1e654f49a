/**
 * A check of progress in which the nodes outside the core run on behind faulty links, as in the
 * liveness mode of TigerBeetle's VOPR. They may disturb the core, which a dead node cannot.
 */
import { isEventual, type World } from '../engine/index.ts';
import { highestDecided } from './monitors/core-progress.ts';
import { pick, type Fault } from '../faults/index.ts';
import type { Rng } from '../faults/index.ts';
import type { ProgressScope } from './scope.ts';
import { availableNodes, drawSurvivors } from './core.ts';
import { sendProbes } from './demands.ts';
import { endFaults, perform } from './end-faults.ts';
import { defaultLiveness, takesProbes } from './plan.ts';
import { pass } from './waits.ts';

/** The time in which the cluster may choose a leader before its links fail. */
const CALM_US = 1_000_000;

/** Returns false if no node can be spared. The world must use timed order. */
export function checkBehindCut(world: World, scope: ProgressScope, rng: Rng): boolean {
  const all = availableNodes(world);
  const isHonest = world.correctNodes.length === world.nodes.length;
  if (!isHonest || !takesProbes(world) || scope.checksProgress === false) return false;
  // The other checks may need every running node, and the cut would excuse them.
  const others = world.config.invariants.filter(isEventual).map(({ id }) => id);
  endFaults(world, { core: all, keepsClocks: true });
  const before = highestDecided(world);
  pass(world, world.now + rng.below(CALM_US), () => highestDecided(world) > before + 1);
  // The outsiders do not crash, so no limit on crashes applies.
  const { faults: _, ...unlimited } = scope;
  const core = drawSurvivors(world, { ...unlimited, crashes: 1 }, rng);
  const outsiders = all.filter((node) => !core.includes(node));
  if (outsiders.length === 0 || world.violation !== null) return true;
  world.watchers = world.watchers.filter(({ id }) => !others.includes(id));
  for (const node of outsiders) for (const cut of cutsOf(world, node, rng)) perform(world, cut);
  const plan = { ...defaultLiveness, core, hasPhase: true };
  if (pass(world, world.now + plan.boundUs, () => false)) sendProbes(world, plan);
  world.excused = others.filter((id) => world.watchers.every((one) => one.id !== id));
  return true;
}

/** The node cannot hear, cannot be heard, or both: by all others, or only by some. */
function cutsOf({ nodeIds }: World, node: number, rng: Rng): Fault[] {
  const draw = (bound: number): number => rng.below(bound);
  const own = [nodeIds[node] as string];
  const others = nodeIds.filter((id) => !own.includes(id));
  const some = pick(draw, [others, [pick(draw, others)]]);
  const deaf: Fault = { kind: 'lasting-cut', from: some, to: own };
  const mute: Fault = { kind: 'lasting-cut', from: own, to: some };
  return pick(draw, [[deaf], [mute], [deaf, mute]]);
}
