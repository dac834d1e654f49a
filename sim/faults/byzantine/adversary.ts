/** Creates a world's adversary on first use. */
import type { World } from '../../engine/index.ts';
import { propose } from './behaviours.ts';
import { ByzantineAdversary, type AdversaryConfig } from './state.ts';

/** Creates an adversary for a world's configuration. */
export function createAdversary(config: AdversaryConfig): ByzantineAdversary {
  return new ByzantineAdversary(config, propose);
}

/** The world's adversary. If it has none, creates one without Byzantine nodes. */
export function adversaryOf(world: World): ByzantineAdversary {
  const { adversary } = world;
  if (adversary instanceof ByzantineAdversary) return adversary;
  const created = createAdversary({ named: [], drawn: 0, own: null });
  world.adversary = created;
  return created;
}

/** Whether the world's seed has chosen any of its Byzantine nodes. */
export function hasRandomLiars({ adversary }: World): boolean {
  if (!(adversary instanceof ByzantineAdversary)) return false;
  return adversary.members.length > adversary.config.named.length;
}
