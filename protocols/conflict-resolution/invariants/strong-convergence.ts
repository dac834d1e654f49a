/** Strong convergence: Shapiro et al., SSS 2011, Definition 2.2. */
import { finish, mix, mixString } from '../../../sim/engine/index.ts';
import type { Item } from '../messages.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { observeChange, isSameState, isSameVector, stateOf, type Before } from './replicas.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const strongConvergence: Invariant = {
  id: 'conflict-resolution/strong-convergence',
  title: 'replicas that have the same updates of a key have the same state for it',
  source: 'Shapiro et al., SSS 2011, Definition 2.2 (strong eventual consistency)',
  create: () => new StrongConvergence(new Map(), new Map()),
};

/** The replicas that were last seen with the same updates of one key. */
interface Group {
  readonly size: number;
  /** The members' common state, or null if they may differ. */
  readonly item: Item | null;
}

/** Compares a changed item with its group, and with all replicas only on a mismatch. */
class StrongConvergence implements Monitor {
  /** Until two replicas have the same updates of a key. */
  isVacuous = true;
  private readonly seen: Map<number, Before>;
  private readonly groups: Map<number, Group>;

  constructor(seen: Map<number, Before>, groups: Map<number, Group>) {
    this.seen = seen;
    this.groups = groups;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const last = this.seen.get(node)?.items;
    const change = observeChange(world, node, this.seen);
    if (change === null) return null;
    const { items } = change.state;
    // After a restart, all items count as new.
    const kept = change.before === last ? items : undefined;
    for (const [key, item] of last?.entriesNotIn(kept) ?? []) this.leave(groupOf(key, item));
    for (const [key, item] of items.entriesNotIn(change.before)) {
      if (this.enter(groupOf(key, item), item)) continue;
      for (let other = 0; other < world.nodes.length; other++) {
        const theirs = other === node ? undefined : stateOf(world, other)?.items.get(key);
        if (theirs === undefined || !isSameVector(theirs.updates, item.updates)) continue;
        if (!isSameState(theirs, item)) return this.differ(world, key, node, other);
      }
    }
    return null;
  }

  fork(): StrongConvergence {
    const copy = new StrongConvergence(new Map(this.seen), new Map(this.groups));
    copy.isVacuous = this.isVacuous;
    return copy;
  }

  /** Returns whether the item agrees with all in its group. */
  private enter(id: number, item: Item): boolean {
    const group = this.groups.get(id) ?? { size: 0, item };
    if (group.size > 0) this.isVacuous = false;
    const agrees = group.item !== null && isSameState(group.item, item);
    this.groups.set(id, { size: group.size + 1, item: agrees ? item : null });
    return agrees;
  }

  private leave(id: number): void {
    const { size, item } = this.groups.get(id) ?? { size: 1, item: null };
    if (size === 1) this.groups.delete(id);
    else this.groups.set(id, { size: size - 1, item });
  }

  private differ(world: WorldView, key: string, node: number, other: number): Finding {
    const facts = [other, node].map((one, i) => ({
      text: `${nodeIdOf(world, one)} has ${JSON.stringify(stateOf(world, one)?.items.get(key))}`,
      node: nodeIdOf(world, one),
      ...(i === 1 ? { event: world.eventIndex } : {}),
    }));
    const names = `${nodeIdOf(world, other)} and ${nodeIdOf(world, node)}`;
    return { message: `${names} have the same updates of ${key}, but different states`, facts };
  }
}

/** A hash cache. Vectors are frozen and passed between replicas by reference. */
const sums = new WeakMap<Item['updates'], number>();

/** Groups whose hashes collide are merged, which only causes extra comparisons. */
function groupOf(key: string, { updates }: Item): number {
  let sum = sums.get(updates);
  if (sum === undefined) {
    sum = 0;
    for (const writer of Object.keys(updates)) {
      const count = updates[writer] ?? 0;
      if (count > 0) sum = (sum + finish(mix(mixString(0, writer), count))) | 0;
    }
    sums.set(updates, sum);
  }
  return mixString(sum, key);
}
