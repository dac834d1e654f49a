/**
 * Two-phase commit across replica groups. A row votes to commit by taking a lock. If the
 * transaction commits, the row must keep that lock until the new value is written.
 */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Row, RowLock } from '../replicated/record.ts';
import { Changes, type Changed } from './groups.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const votesLast: Invariant = {
  id: 'transactions/votes-last',
  title: 'every row locked by a committed transaction keeps the lock until it takes the new value',
  source: 'Gray and Lamport 2006, §3: committed only when all are prepared; §4',
  create: () => new VotesLast(new Map(), new Set(), new Map(), new Changes()),
};

class VotesLast implements Monitor {
  /** By row, replica and incarnation. */
  private readonly held: Map<string, RowLock>;
  private readonly committed: Set<string>;
  /**
   * Maps the id of a transaction attempt to a row that it unlocked while uncommitted. A later
   * commit is a violation.
   */
  private readonly givenUp: Map<string, string>;
  private readonly changes: Changes;

  constructor(
    held: Map<string, RowLock>,
    committed: Set<string>,
    givenUp: Map<string, string>,
    changes: Changes,
  ) {
    this.held = held;
    this.committed = committed;
    this.givenUp = givenUp;
    this.changes = changes;
  }

  get isVacuous(): boolean {
    return this.committed.size === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const name = nodeIdOf(world, node);
    const life = `${name}/${world.nodes[node]?.incarnation ?? 0}`;
    for (const changed of this.changes.of(world, node)) {
      const text = this.look(life, changed);
      if (text !== null) {
        return { message: text, facts: [{ text, node: name, event: world.eventIndex }] };
      }
    }
    return null;
  }

  fork(): VotesLast {
    const { held, committed, givenUp, changes } = this;
    return new VotesLast(new Map(held), new Set(committed), new Map(givenUp), changes.fork());
  }

  private look(life: string, { rows, records, entries }: Changed): string | null {
    for (const [key, row] of rows) {
      const problem = this.follow(`${life}/${key}`, key, row, entries);
      if (problem !== null) return problem;
    }
    for (const [, { committed }] of records) {
      if (committed === null || this.committed.has(committed.id)) continue;
      this.committed.add(committed.id);
      const gone = this.givenUp.get(committed.id);
      if (gone === undefined) continue;
      return `${committed.id} is committed, but its lock on ${gone} was removed`;
    }
    return null;
  }

  private follow(place: string, key: string, { value, lock }: Row, entries: number): string | null {
    const before = this.held.get(place);
    if (lock === null) this.held.delete(place);
    else this.held.set(place, lock);
    if (before === undefined || before.id === lock?.id) return null;
    const { id, value: voted } = before;
    if (!this.committed.has(id)) {
      this.givenUp.set(id, key);
      return null;
    }
    // Values are compared only if exactly one log entry was applied. With more, a later entry may
    // have overwritten the row.
    const isNext = lock === null && entries === 1;
    if (!isNext || JSON.stringify(value) === JSON.stringify(voted)) return null;
    return `${id} is committed, but ${key} did not take the value that it voted for`;
  }
}
