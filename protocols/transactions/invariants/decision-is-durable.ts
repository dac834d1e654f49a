/** No participant commits before the commit record is on the coordinator's disk. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Table } from '../../common/index.ts';
import type { Fate } from '../commit/state.ts';
import { durableOf } from './nodes.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

/** Two-phase commit only: in three-phase commit others may decide in the coordinator's place. */
export const decisionIsDurable: Invariant = {
  id: 'transactions/decision-is-durable',
  title: "a participant commits only while the commit record is on its coordinator's disk",
  source: 'Gray and Lamport 2006, §3.1; Mohan, Lindsay and Obermarck 1986, §3.2',
  create: () => new DecisionIsDurable(new Map()),
};

/** O(changes) after an event that changed the outcomes on a disk, else O(1). */
class DecisionIsDurable implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, Table<Fate>>;

  constructor(seen: Map<number, Table<Fate>>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const outcomes = durableOf(world, node)?.outcomes;
    const before = this.seen.get(node);
    if (outcomes === undefined || outcomes.version === before?.version) return null;
    this.seen.set(node, outcomes.fork());
    for (const [id, outcome] of outcomes.entriesNotIn(before)) {
      const name = nodeIdOf(world, node);
      const coordinator = id.slice(0, id.indexOf('.'));
      // If the coordinator is a participant, its own outcome on disk also counts as the record.
      if (outcome !== 'committed' || coordinator === name) continue;
      this.isVacuous = false;
      const decisions = durableOf(world, world.nodeIds.indexOf(coordinator))?.decisions ?? [];
      if (decisions.some((decision) => decision.id === id)) continue;
      return {
        message: `${name} commits ${id}, but the disk of ${coordinator} has no commit record`,
        facts: [{ text: `${name} commits ${id}`, node: name, event: world.eventIndex }],
        witness: 'no decision',
      };
    }
    return null;
  }

  fork(): DecisionIsDurable {
    const copy = new DecisionIsDurable(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}
