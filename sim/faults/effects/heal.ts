/** Ends all faults of a family at once. */
import { merged, type World } from '../../engine/index.ts';
import { endByzantine } from './byzantine.ts';
import { setClocks } from './clocks.ts';
import { reviveNodes } from './nodes.ts';
import { endDiskProblems } from './disks.ts';
import type { HealFault } from '../fault.ts';
import { endLinkFaults } from './links.ts';
import { endPartitions } from './partitions.ts';
import type { Performed } from '../performed.ts';
import type { Family } from '../kinds/row.ts';

/** In this order: nodes start on healthy disks with true clocks, in a whole network. */
const healers: readonly (readonly [Family, (world: World) => string[]])[] = [
  ['partitions', (world) => endPartitions(world)],
  ['messages', (world) => endLinkFaults(world)],
  ['liars', (world) => endByzantine(world)],
  ['clocks', setClocks],
  ['disks', (world) => endDiskProblems(world)],
  ['nodes', reviveNodes],
];

/** `done` has, for each class in which something ended, what: rules by their words, or nodes. */
export function performHeal(world: World, fault: HealFault): Performed {
  const healed: Record<string, string[]> = {};
  for (const [what, heal] of healers) {
    if (fault.what !== 'all' && fault.what !== what) continue;
    const ended = heal(world);
    if (ended.length > 0) healed[what] = ended;
  }
  return { done: merged(fault, { healed }), undo: null };
}
