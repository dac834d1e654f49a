/** Eventual delivery: every update reaches all replicas in time (Shapiro et al. 2011, §2). */
import type { Finding, Invariant, WorldView } from '../../../sim/engine/index.ts';
import type { ConflictOptions } from '../options.ts';
import type { ConflictState } from '../state.ts';
import { nodeIdOf, Settled } from '../../../invariants/index.ts';
import { isSameState, stateOf } from './replicas.ts';

export const liveness: Invariant = {
  id: 'conflict-resolution/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'all replicas are equal settle_ms after the last fault and update',
  source: 'Shapiro et al., SSS 2011, Definition 2.1 (eventual convergence)',
  create: () =>
    new Settled({
      activity: (state) => (state as ConflictState).writes.version,
      settleMs: (options) => (options as ConflictOptions).settleMs,
      judge: differing,
    }),
};

/** O(keys × nodes). */
function differing(world: WorldView): Finding | null {
  for (let node = 1; node < world.nodes.length; node++) {
    const [one, other] = [stateOf(world, 0)?.items, stateOf(world, node)?.items];
    const keys = new Set([...(one?.entries() ?? []), ...(other?.entries() ?? [])].map(([k]) => k));
    for (const key of keys) {
      const [own, theirs] = [one?.get(key), other?.get(key)];
      if (own !== undefined && theirs !== undefined && isSameState(own, theirs)) continue;
      const names = [nodeIdOf(world, 0), nodeIdOf(world, node)];
      return {
        message:
          `${names.join(' and ')} still differ in ${key}, ` +
          'although updates and faults have stopped',
        facts: [own, theirs].map((item, i) => ({
          text: `${names[i]} has ${JSON.stringify(item?.state ?? null)}`,
          node: names[i] ?? '',
        })),
      };
    }
  }
  return null;
}
