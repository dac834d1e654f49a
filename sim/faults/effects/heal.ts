/** Ends all faults of a family at once. */
import { merged, type World } from '../../engine/index.ts';
import { endByzantine } from './byzantine.ts';
import { setClocks } from './clocks.ts';
import { reviveNodes } from './nodes.ts';
import { healDisks } from './disks.ts';
import type { HealFault } from '../fault.ts';
import { endLinkFaults } from './links.ts';
import { endPartitions } from './partitions.ts';
import type { Performed } from '../performed.ts';
import type { Family } from '../kinds/row.ts';

/** Nodes come last, so that they restart with a healthy network, clock and disk. */
const healers: readonly (readonly [Family, (world: World, fault: HealFault) => string[]])[] = [
  ['partitions', (world) => endPartitions(world)],
  ['messages', (world) => endLinkFaults(world)],
  ['liars', (world) => endByzantine(world)],
  ['clocks', setClocks],
  ['disks', healDisks],
  ['nodes', reviveNodes],
];

/** `done.healed` lists, by family, the rules or nodes whose faults ended. */
export function performHeal(world: World, fault: HealFault): Performed {
  const healed: Record<string, string[]> = {};
  for (const [what, heal] of healers) {
    if (fault.what !== 'all' && fault.what !== what) continue;
    const ended = heal(world, fault);
    if (ended.length > 0) healed[what] = ended;
  }
  return { done: merged(fault, { healed }), undo: null };
}
