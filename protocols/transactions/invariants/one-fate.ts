/** A request commits permanently, in exactly one attempt, which is never aborted. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { TransactionRecord } from '../replicated/record.ts';
import { Changes } from './groups.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const oneFate: Invariant = {
  id: 'transactions/one-fate',
  title: 'all replicas agree on which attempt of a request committed, and that never changes',
  source: 'Gray and Lamport 2006, §3 and §4: stability and consistency',
  create: () => new OneFate(new Map(), new Changes()),
};

class OneFate implements Monitor {
  /** By request: the attempt that is committed. */
  private readonly committed: Map<string, string>;
  private readonly changes: Changes;

  constructor(committed: Map<string, string>, changes: Changes) {
    this.committed = committed;
    this.changes = changes;
  }

  get isVacuous(): boolean {
    return this.committed.size === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    for (const { group, records } of this.changes.of(world, node)) {
      for (const [key, record] of records) {
        const problem = this.learn(key, record);
        if (problem === null) continue;
        const name = nodeIdOf(world, node);
        const message = `${name}, ${group}: ${problem}`;
        return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
      }
    }
    return null;
  }

  fork(): OneFate {
    return new OneFate(new Map(this.committed), this.changes.fork());
  }

  private learn(key: string, record: TransactionRecord): string | null {
    const { sequence, committed, aborted } = record;
    if (committed === null) return null;
    if (aborted.includes(committed.id)) return `${committed.id} is committed and aborted`;
    const request = `${key}/${sequence}`;
    const known = this.committed.get(request) ?? committed.id;
    this.committed.set(request, known);
    return known === committed.id
      ? null
      : `${request} was committed by ${known}, and now by ${committed.id}`;
  }
}
