/** A primary's record of a backup is true of that backup's disk. */
import { earlyWarning, peersToCheck, syncedBy } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { ReplicationState } from '../state.ts';

export const countedIsStored: Invariant = earlyWarning(
  {
    id: 'replication/counted-is-stored',
    title: "a primary counts a backup's copy only if the backup has stored the entry and the epoch",
    source: 'Viewstamped Replication Revisited, §4.1',
  },
  ({ role, epoch, log, progress }: ReplicationState, world) => {
    if (role !== 'primary') return null;
    for (const backup of peersToCheck(world, world.nodeIds)) {
      const match = progress[backup]?.match ?? 0;
      const disk = match === 0 ? null : syncedBy<ReplicationState>(world, backup);
      // A later primary may have replaced the entry.
      if (disk === null || (disk.epoch ?? 0) > epoch) continue;
      if (disk.epoch === epoch && disk.log?.termAt(match) === log.termAt(match)) continue;
      return `counts entry ${match} at ${backup}, which has not stored it in epoch ${epoch}`;
    }
    return null;
  },
  ({ progress }: ReplicationState) => Object.values(progress).some(({ match }) => match > 0),
);
