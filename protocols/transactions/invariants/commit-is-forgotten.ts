/** Records grow with the number of clients and crashes, not with time. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import type { ReplicatedState } from '../replicated/state.ts';
import { Changes, replicasOf } from './groups.ts';

export const commitIsForgotten: Invariant = {
  id: 'transactions/commit-is-forgotten',
  title:
    "a record keeps a commit's id only until its coordinator has finished, unless that crashes",
  source: 'Mohan, Lindsay and Obermarck 1986, §3',
  create: () => new CommitIsForgotten(new Map(), new Changes()),
};

/** O(changes) after an event. */
class CommitIsForgotten implements Monitor {
  isVacuous = true;
  /** By group: the most that a replica has applied. One that lags shows records of the past. */
  private readonly applied: Map<string, number>;
  private readonly changes: Changes;

  constructor(applied: Map<string, number>, changes: Changes) {
    this.applied = applied;
    this.changes = changes;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    for (const { group, records } of this.changes.of(world, node)) {
      const lastApplied = replicasOf(world, node)[group]?.lastApplied ?? 0;
      if (lastApplied <= (this.applied.get(group) ?? 0)) continue;
      this.applied.set(group, lastApplied);
      for (const [key, { unlocking }] of records) {
        this.isVacuous &&= unlocking.length === 0;
        const id = unlocking.find((one) => isFinished(world, one));
        if (id === undefined) continue;
        const name = nodeIdOf(world, node);
        const message = `${name}, ${group}: ${key} keeps ${id}, whose coordinator has finished`;
        return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
      }
    }
    return null;
  }

  fork(): CommitIsForgotten {
    const copy = new CommitIsForgotten(new Map(this.applied), this.changes.fork());
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

/** `n1.2.7` is attempt 7 of incarnation 2 of n1. */
function isFinished(world: WorldView, id: string): boolean {
  const [coordinator = '', life] = id.split('.');
  const node = world.nodes[world.nodeIds.indexOf(coordinator)];
  const state = (node?.state ?? null) as ReplicatedState | null;
  // A disk that has lost a write repeats an incarnation number.
  if (state === null || state.life !== Number(life) || node?.incarnation !== state.life - 1)
    return false;
  return state.transactions.every((one) => one.id !== id);
}
