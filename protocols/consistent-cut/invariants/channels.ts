/** The channels that the algorithm assumes. */
import { earlyWarning, peersToCheck, syncedBy } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { CutState } from '../state.ts';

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
  ({ links }: CutState) => Object.values(links).some(({ acknowledged }) => acknowledged > 0),
);
