/** What an identifier is for. */
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { IdState } from './index.ts';

export const uniqueness: Invariant = {
  id: 'unique-ids/uniqueness',
  title: 'no id is given twice',
  source: 'Leach, Mealling and Salz, RFC 4122, §4.1.5 (what a clock that is set back does)',
  create: () => new Uniqueness(new Map(), new Map()),
};

/** A generator as it was last seen. */
interface Before {
  readonly incarnation: number;
  readonly given: number;
}

/** Who gave an id: the `number`th of this node, by this event. */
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
      message: `${name} gives the id ${latest} for the second time`,
      facts: [first.event, world.eventIndex].map((event) => ({
        text: `${name} gives the id ${latest}`,
        node: name,
        event,
      })),
    };
  }

  fork(): Uniqueness {
    return new Uniqueness(new Map(this.ids), new Map(this.before));
  }

  /** An answer waits for the disk: an id that a disk has lost in a crash was told to nobody. */
  private forget(node: number, given: number): void {
    for (const [id, { node: by, number }] of this.ids) {
      if (by === node && number > given) this.ids.delete(id);
    }
  }
}
