/** What the rules that count voters share. */
import type { World, WorldView } from '../../../sim/engine/index.ts';

/** The names of the voters. During joint consensus there are two lists. */
export type Electorates = readonly (readonly string[])[];

/** Whether the other voters are too few for a majority. */
export function blocks(count: number, voters: readonly string[]): boolean {
  return 2 * count >= voters.length;
}

/** After these faults, a disk may lack what its server had synced. */
const DAMAGE = new Set<unknown>([
  'wipe',
  'destroy',
  'corrupt',
  'corrupt-entry',
  'lying-fsync',
  'torn-write',
]);

/** Whether a lie or a damaged disk may explain why a correct leader's count is wrong. */
export function isCountExcused(world: WorldView): boolean {
  if (world.correctNodes.length < world.nodes.length) return true;
  for (let fault = (world as Partial<World>).struck; fault; fault = fault.before) {
    if (DAMAGE.has(fault.done.kind) || DAMAGE.has(fault.done['problem'])) return true;
  }
  return false;
}
