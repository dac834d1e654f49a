/**
 * Two-phase commit across replica groups. A row votes to commit by taking a lock. If the
 * transaction commits, the row must keep that lock until the new value is written. It takes
 * that value only once.
 */
import type { Finding, Invariant, Monitor, Plain, WorldView } from '../../../sim/engine/index.ts';
import { Table } from '../../common/index.ts';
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
  /** The committed votes that have left their rows, by row, replica, incarnation and attempt. */
  private ended = new Table<boolean>();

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
    const changes = this.changes.of(world, node);
    // A group of one node can apply a commit and then its unlocks in one event.
    const text = this.learnCommits(changes) ?? this.followRows(life, changes);
    if (text === null) return null;
    return { message: text, facts: [{ text, node: name, event: world.eventIndex }] };
  }

  fork(): VotesLast {
    const { held, committed, givenUp, changes } = this;
    const copy = new VotesLast(new Map(held), new Set(committed), new Map(givenUp), changes.fork());
    copy.ended = this.ended.fork();
    return copy;
  }

  private learnCommits(changes: readonly Changed[]): string | null {
    for (const [, { committed }] of changes.flatMap(({ records }) => records)) {
      if (committed === null || this.committed.has(committed.id)) continue;
      this.committed.add(committed.id);
      const gone = this.givenUp.get(committed.id);
      if (gone === undefined) continue;
      return `${committed.id} is committed, but its lock on ${gone} was removed`;
    }
    return null;
  }

  private followRows(life: string, changes: readonly Changed[]): string | null {
    for (const { rows, entries } of changes) {
      for (const [key, row] of rows) {
        const problem = this.follow(`${life}/${key}`, key, row, entries);
        if (problem !== null) return problem;
      }
    }
    return null;
  }

  private follow(place: string, key: string, { value, lock }: Row, entries: number): string | null {
    const before = this.held.get(place);
    if (lock === null) this.held.delete(place);
    else this.held.set(place, lock);
    if (lock !== null && this.ended.get(`${place}/${lock.id}`) && !isSame(value, lock.value)) {
      return `${lock.id} is committed and has left ${key}, but votes to write it again`;
    }
    if (before === undefined || before.id === lock?.id) return null;
    const { id, value: voted } = before;
    if (!this.committed.has(id)) {
      this.givenUp.set(id, key);
      return null;
    }
    this.ended.set(`${place}/${id}`, true);
    // Values are compared only if exactly one log entry was applied. With more, a later entry may
    // have overwritten the row.
    const isNext = lock === null && entries === 1;
    if (!isNext || isSame(value, voted)) return null;
    return `${id} is committed, but ${key} did not take the value that it voted for`;
  }
}

function isSame(a: Plain, b: Plain): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
