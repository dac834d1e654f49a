/** A snapshot of the bank must account for all the money. */
import { earlyWarning, peersToCheck, syncedBy } from '../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { CutOptions, CutState, Recording } from './state.ts';

export const total: Invariant = {
  id: 'consistent-cut/total',
  title: 'a complete snapshot accounts for exactly the total amount of money',
  source: 'Chandy and Lamport, ACM TOCS 3(1), 1985, Theorem 1',
  create: () => {
    const monitor: Monitor = { afterEvent: addUp, fork: () => monitor };
    return monitor;
  },
};

export const reliableChannels: Invariant = earlyWarning(
  {
    id: 'consistent-cut/reliable-channels',
    title: 'a sender keeps a message until its receiver has stored it',
    source: 'Chandy and Lamport, ACM TOCS 3(1), 1985, §2.1',
  },
  ({ links }: CutState, world, self) => {
    for (const receiver of peersToCheck(world, world.nodeIds)) {
      const number = links[receiver]?.acknowledged ?? 0;
      const disk = number === 0 ? null : syncedBy<CutState>(world, receiver);
      if (disk === null || (disk.links?.[self]?.received ?? 0) >= number) continue;
      return `discards message ${number} for ${receiver}, which has not stored it`;
    }
    return null;
  },
);

/** O(nodes). */
function addUp(world: WorldView): Finding | null {
  const parts: (readonly [name: string, part: Recording])[] = [];
  for (const { id, state } of world.nodes) {
    const part = state === null ? null : (state as CutState).recording;
    if (part === null || part.open.length > 0) return null;
    parts.push([id, part]);
  }
  const [, first] = parts[0] ?? [];
  if (first === undefined || parts.some(([, { number }]) => number !== first.number)) return null;
  const found = parts.reduce((sum, [, { coins, inFlight }]) => sum + coins + inFlight, 0);
  const all = parts.length * (world.options as CutOptions).opening;
  if (found === all) return null;
  return {
    message: `snapshot ${first.number} shows ${found} coins, but the total is ${all}`,
    facts: parts.map(([name, { coins, inFlight }]) => ({
      text: `${name} recorded ${coins} coins, and ${inFlight} in flight to it`,
      node: name,
    })),
  };
}
