/** A replica's state only grows (Shapiro et al., SSS 2011, §2.2). */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { observeChange, includes, type Before } from './replicas.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const knowledgeGrows: Invariant = {
  id: 'conflict-resolution/knowledge-grows',
  title: 'a running replica never loses an update',
  source: 'Shapiro et al., SSS 2011, §2.2: updates and merges are inflations',
  create: () => new KnowledgeGrows(new Map()),
};

/** O(changed keys) after an event that changed a replica, else O(1). */
class KnowledgeGrows implements Monitor {
  isVacuous = true;
  private readonly seen: Map<number, Before>;

  constructor(seen: Map<number, Before>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const change = observeChange(world, node, this.seen);
    if (change === null) return null;
    this.isVacuous &&= change.state.items.entries().length === 0;
    for (const [key, item] of change.before.entriesNotIn(change.state.items)) {
      const now = change.state.items.get(key);
      if (includes(now?.updates, item.updates)) continue;
      const name = nodeIdOf(world, node);
      const [had, has] = [item.updates, now?.updates ?? {}].map((one) => JSON.stringify(one));
      return {
        message: `${name} had the updates ${had} of ${key} and has only ${has} now`,
        facts: [
          { text: `${name} had ${had}`, node: name },
          { text: `${name} has ${has}`, node: name, event: world.eventIndex },
        ],
      };
    }
    return null;
  }

  fork(): KnowledgeGrows {
    const copy = new KnowledgeGrows(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}
