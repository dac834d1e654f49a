/** When no progress can be demanded at the end of a run. */
import type { World } from '../../../engine/index.ts';
import { isCalm } from '../checks/hangs.ts';
import { excuseOf, exitsIn } from '../servers/exits.ts';

/** Whether a fault lasts, or a node needs an operator. A correct cluster may then stay silent. */
export function isImpaired(world: World): boolean {
  if (!isCalm(world) || world.nodes.some(({ isDestroyed }) => isDestroyed)) return true;
  for (let link = world.struck; link !== null; link = link.before) {
    if (link.done.kind === 'wipe') return true;
  }
  return exitsIn(world)
    .map((exit) => excuseOf(world, exit))
    .some((excuse) => excuse === 'known' || excuse === 'damaged disk');
}
