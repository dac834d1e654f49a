/** Ids must be unique, and every request must get one. */
import { nodeIdOf } from '../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../sim/engine/index.ts';
import { historyOf } from '../../sim/history/index.ts';
import type { IdState } from './index.ts';

export const uniqueness: Invariant = {
  id: 'unique-ids/uniqueness',
  title: 'no id is issued twice',
  source: 'Leach, Mealling and Salz, RFC 4122, §4.1.5 (clocks that are set back)',
  create: () => new Uniqueness(new Map(), new Map()),
};

export const alwaysIssues: Invariant = {
  id: 'unique-ids/always-issues',
  title: "a running generator issues an id for every client's request, whatever its clock says",
  source: 'Snowflake, README: "uncoordinated" (high availability)',
  create: () => new AlwaysIssues(),
};

/** O(1) after an event. */
class AlwaysIssues implements Monitor {
  isVacuous = true;
  /** By node: how many ids it had issued after its last event. */
  private given: number[] = [];

  afterEvent(world: World, node: number): Finding | null {
    const state = (world.nodes[node]?.state ?? null) as IdState | null;
    if (state === null) return null;
    const before = this.given[node];
    this.given[node] = state.given;
    // A light world does not say whether a client has called.
    const { caller = -1 } = world as Partial<World>;
    if (caller < 0) return null;
    this.isVacuous = false;
    if (state.given !== before) return null;
    const name = nodeIdOf(world, node);
    const message = `${name} receives a request and issues no id`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  }

  fork(): AlwaysIssues {
    const copy = new AlwaysIssues();
    copy.isVacuous = this.isVacuous;
    copy.given = [...this.given];
    return copy;
  }
}

/** A generator's last observed state. */
interface Before {
  readonly incarnation: number;
  readonly given: number;
}

/** An id's origin: the node, its count of ids at that point, and the event. */
interface Given {
  readonly node: number;
  readonly number: number;
  readonly event: number;
}

/** O(1) after an event; O(ids) when a node restarts. */
class Uniqueness implements Monitor {
  private readonly ids: Map<string, Given>;
  private readonly before: Map<number, Before>;

  constructor(ids: Map<string, Given>, before: Map<number, Before>) {
    this.ids = ids;
    this.before = before;
  }

  get isVacuous(): boolean {
    return this.ids.size < 2;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { state = null, incarnation = 0, id: name = '' } = world.nodes[node] ?? {};
    if (state === null) return null;
    const { given, latest } = state as IdState;
    const before = this.before.get(node) ?? { incarnation: 0, given: 0 };
    this.before.set(node, { incarnation, given });
    if (before.incarnation !== incarnation) {
      this.forget(node, given);
      return null;
    }
    if (latest === null || before.given === given) return null;
    const first = this.ids.get(latest);
    this.ids.set(latest, { node, number: given, event: world.eventIndex });
    if (first === undefined) return null;
    return {
      message: `${name} issues the id ${latest} for the second time`,
      facts: [first.event, world.eventIndex].map((event) => ({
        text: `${name} issues the id ${latest}`,
        node: name,
        event,
      })),
    };
  }

  /** An id that a crash has erased may have reached a client all the same. */
  atStop(world: WorldView): Finding | null {
    const told = new Set<string>();
    for (const { output: id } of historyOf(world)) {
      if (typeof id !== 'string') continue;
      const message = `two requests are answered with the id ${id}`;
      if (told.has(id)) return { message, facts: [{ text: message }] };
      told.add(id);
    }
    return null;
  }

  fork(): Uniqueness {
    return new Uniqueness(new Map(this.ids), new Map(this.before));
  }

  /** An id that was lost in a crash may be issued again, unless a client has received it. */
  private forget(node: number, given: number): void {
    for (const [id, { node: by, number }] of this.ids) {
      if (by === node && number > given) this.ids.delete(id);
    }
  }
}
