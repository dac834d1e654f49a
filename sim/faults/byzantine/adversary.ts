/** The adversary of a world, made when it is first needed. */
import type { World } from '../../engine/index.ts';
import { propose } from './behaviours.ts';
import { ByzantineAdversary, type AdversaryConfig } from './state.ts';

/** For a world's configuration. */
export function createAdversary(config: AdversaryConfig): ByzantineAdversary {
  return new ByzantineAdversary(config, propose);
}

/** The world's own; one that knows of no liar yet where there was none. */
export function adversaryOf(world: World): ByzantineAdversary {
  const { adversary } = world;
  if (adversary instanceof ByzantineAdversary) return adversary;
  const created = createAdversary({ named: [], drawn: 0, own: null });
  world.adversary = created;
  return created;
}
