/** All or nothing: no two nodes decide differently. Bernstein, Hadzilacos, Goodman 1987, §7.3. */
import type { Fact, Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Table } from '../../common/index.ts';
import type { Decision, Fate } from '../commit/state.ts';
import { durableOf } from './nodes.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const atomicity: Invariant = {
  id: 'transactions/atomicity',
  title: 'no node commits a transaction that another one has aborted',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §7.3, AC1 and AC2',
  create: () => new Atomicity(new Map(), new Map(), new Map()),
};

/** A transaction's first outcome found on any disk. */
interface Known {
  readonly outcome: Fate;
  readonly node: string;
  readonly event: number;
}

/**
 * Reads disks, because an outcome that is only in memory can still be lost. Remembers past
 * outcomes, so that it also detects a reversed decision. O(changes) after an event that changed the
 * outcomes on a disk, else O(1).
 */
class Atomicity implements Monitor {
  private readonly known: Map<string, Known>;
  private readonly outcomes: Map<number, Table<Fate>>;
  private readonly decisions: Map<number, readonly Decision[]>;

  constructor(
    known: Map<string, Known>,
    outcomes: Map<number, Table<Fate>>,
    decisions: Map<number, readonly Decision[]>,
  ) {
    this.known = known;
    this.outcomes = outcomes;
    this.decisions = decisions;
  }

  get hasSeenDecision(): boolean {
    return this.known.size > 0;
  }

  get isVacuous(): boolean {
    return this.known.size === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const durable = durableOf(world, node);
    if (durable === null) return null;
    return (
      this.fromOutcomes(world, node, durable.outcomes) ??
      this.fromDecisions(world, node, durable.decisions)
    );
  }

  fork(): Atomicity {
    return new Atomicity(new Map(this.known), new Map(this.outcomes), new Map(this.decisions));
  }

  private fromOutcomes(world: WorldView, node: number, now?: Table<Fate>): Finding | null {
    const before = this.outcomes.get(node);
    if (now === undefined || now.version === before?.version) return null;
    this.outcomes.set(node, now.fork());
    for (const [id, outcome] of now.entriesNotIn(before)) {
      const finding = this.learn(world, node, id, outcome);
      if (finding !== null) return finding;
    }
    return null;
  }

  private fromDecisions(world: WorldView, node: number, now?: readonly Decision[]): Finding | null {
    const before = this.decisions.get(node);
    if (now === undefined || now === before) return null;
    this.decisions.set(node, now);
    for (const { id } of now) {
      const finding = this.learn(world, node, id, 'committed');
      if (finding !== null) return finding;
    }
    return null;
  }

  private learn(world: WorldView, node: number, id: string, outcome: Fate): Finding | null {
    const known = this.known.get(id);
    const name = nodeIdOf(world, node);
    if (known === undefined) {
      this.known.set(id, { outcome, node: name, event: world.eventIndex });
      return null;
    }
    if (known.outcome === outcome) return null;
    const facts: Fact[] = [
      { text: `${known.node} has ${known.outcome} ${id}`, node: known.node, event: known.event },
      { text: `${name} has ${outcome} ${id}`, node: name, event: world.eventIndex },
    ];
    const first = `${known.outcome} on the disk of ${known.node}`;
    const message = `${id} is ${first} and ${outcome} on that of ${name}`;
    return { message, facts, witness: outcome };
  }
}
