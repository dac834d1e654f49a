/**
 * A write that becomes visible is on as many disks as the acknowledgement mode promises. During a
 * fallback that `fallback_ms` allows, that is one.
 */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { describeAt, isSameEntry, nodeIdOf } from '../../../invariants/index.ts';
import type { ReplicationOptions } from '../options.ts';
import { disksPromised, durableLog, stateOf } from './cluster.ts';

export const visibleIsStored: Invariant = {
  id: 'replication/visible-is-stored',
  title: 'a write that a primary acknowledges or exposes is on as many disks as its mode promises',
  source: 'MySQL 8.0 manual, 19.4.10 (AFTER_SYNC)',
  create: () => new VisibleIsStored(new Map()),
};

/** A primary's last observed state. */
interface Seen {
  readonly epoch: number;
  readonly upTo: number;
}

/** O(new positions × nodes) after an event of a primary, else O(1). */
class VisibleIsStored implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, Seen>;

  constructor(seen: Map<number, Seen>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state?.role !== 'primary') return null;
    const { epoch, log } = state;
    const upTo = Math.max(state.committed, state.applied);
    const before = this.seen.get(node);
    this.seen.set(node, { epoch, upTo });
    // Entries that it applied as a backup were acknowledged by another primary.
    if (before?.epoch !== epoch) return null;
    const { fallbackMs } = world.options as ReplicationOptions;
    const wanted = fallbackMs !== null && state.isAlone ? 1 : disksPromised(world);
    for (let index = before.upTo + 1; index <= upTo; index++) {
      this.isVacuous = false;
      const entry = log.at(index);
      const holders = world.nodeIds.filter((_, other) =>
        isSameEntry(durableLog(world, other)?.at(index), entry),
      );
      if (holders.length >= wanted) continue;
      const name = nodeIdOf(world, node);
      const on = holders.length === 0 ? 'no disk' : `the disks of ${holders.join(', ')} only`;
      const what = describeAt(index, entry);
      return {
        message:
          `${name} treats ${what} as committed, ` +
          `which is on ${on}, but its mode promises ${wanted}`,
        facts: [
          { text: `${name} treats ${what} as committed`, node: name, event: world.eventIndex },
        ],
      };
    }
    return null;
  }

  fork(): VisibleIsStored {
    const copy = new VisibleIsStored(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}
