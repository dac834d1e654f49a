/** A replica counts towards a write quorum only with the version on its disk. */
import { earlyWarning, peersToCheck, syncedBy } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { RegisterState } from '../state.ts';
import { compareTimestamps, describeVersion } from './replicas.ts';

export const countedIsStored: Invariant = earlyWarning(
  {
    id: 'quorum-register/counted-is-stored',
    title: 'a coordinator counts only replicas that have stored its version, or a newer one',
    source: 'Lynch and Shvartsman 1997, §4, propagation phase',
  },
  ({ operations }: RegisterState, world, self) => {
    for (const { phase, key, version, answered } of operations) {
      // The initial version needs no disk.
      if (phase !== 'propagate' || version.counter === 0) continue;
      for (const replica of peersToCheck(world, answered)) {
        // The coordinator may count itself early, since its answer waits for its own write.
        const disk = replica === self ? null : syncedBy<RegisterState>(world, replica);
        const stored = disk?.registers?.get(key);
        if (disk === null || (stored && compareTimestamps(stored, version) >= 0)) continue;
        return `counts a copy of ${key}=${describeVersion(version)} that ${replica} has not stored`;
      }
    }
    return null;
  },
  ({ operations }: RegisterState) =>
    operations.some(({ phase, version }) => phase === 'propagate' && version.counter > 0),
);
