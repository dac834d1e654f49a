/** A transaction commits only after every shard with writes has persisted a yes vote. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Decision } from '../commit/state.ts';
import { durableOf } from './nodes.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const validity: Invariant = {
  id: 'transactions/validity',
  title: 'a transaction commits only when the votes of all its participants are on their disks',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §7.3, AC3; Gray and Lamport 2006, §3',
  create: () => new Validity(new Map()),
};

/** O(participants) for each new commit record, else O(1). */
class Validity implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, readonly Decision[]>;

  constructor(seen: Map<number, readonly Decision[]>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const decisions = durableOf(world, node)?.decisions;
    const before = this.seen.get(node);
    if (decisions === undefined || decisions === before) return null;
    this.seen.set(node, decisions);
    for (const decision of decisions) {
      if (before?.some(({ id }) => id === decision.id) === true) continue;
      this.isVacuous = false;
      const finding = unprepared(world, node, decision);
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): Validity {
    const copy = new Validity(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

function unprepared(world: WorldView, node: number, decision: Decision): Finding | null {
  const { id, participants } = decision;
  for (const name of participants) {
    const durable = durableOf(world, world.nodeIds.indexOf(name));
    const isPrepared = durable?.prepared?.some((record) => record.id === id) ?? false;
    if (isPrepared || durable?.outcomes?.get(id) === 'committed') continue;
    const coordinator = nodeIdOf(world, node);
    return {
      message: `${coordinator} commits ${id}, but the disk of ${name} has no vote for it`,
      facts: [{ text: `${coordinator} commits ${id}`, node: coordinator, event: world.eventIndex }],
      witness: 'no vote',
    };
  }
  return null;
}
