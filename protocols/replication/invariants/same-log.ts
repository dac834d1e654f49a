/** Log matching: an entry determines all entries before it. */
import { finish, mix } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { LogCursor } from '../../common/index.ts';
import type { Entry } from '../messages.ts';
import { describeAt, isSameEntry, nodeIdOf } from '../../../invariants/index.ts';
import { durableLog } from './cluster.ts';

export const sameLog: Invariant = {
  id: 'replication/same-log',
  title: 'if two logs have an entry with the same epoch and position, they are equal up to it',
  source: 'Liskov and Cowling 2012, §4.1: backups process Prepare messages in order',
  create: () => new SameLog(new Map(), new Map()),
};

interface Link {
  readonly entry: Entry;
  readonly previousTerm: number;
  readonly node: number;
  readonly event: number;
}

/**
 * Reads disks, not memory. A crash loses an entry that was only in the primary's memory. No other
 * node has seen it, so another entry may take its place in the same epoch. O(changed entries) after
 * an event.
 */
class SameLog implements Monitor {
  isVacuous = true;
  /** By position and epoch: `4/2`. */
  private readonly links: Map<string, Link>;
  private readonly cursors: Map<number, LogCursor>;

  constructor(links: Map<string, Link>, cursors: Map<number, LogCursor>) {
    this.links = links;
    this.cursors = cursors;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const log = durableLog(world, node);
    if (log === null) {
      this.cursors.delete(node);
      return null;
    }
    const { truncations, lastIndex } = log;
    const first = log.firstChange(this.cursors.get(node) ?? { truncations, lastIndex: 0 });
    this.cursors.set(node, { truncations, lastIndex });
    for (let index = first; index <= lastIndex; index++) {
      const entry = log.at(index) as Entry; // Nothing is compacted.
      const key = `${index}/${entry.term}`;
      const previousTerm = log.termAt(index - 1);
      const link = this.links.get(key);
      this.isVacuous &&= link === undefined;
      if (link === undefined) {
        this.links.set(key, { entry, previousTerm, node, event: world.eventIndex });
      } else if (link.previousTerm !== previousTerm || !isSameEntry(link.entry, entry)) {
        return differ(world, node, index, link, entry);
      }
    }
    return null;
  }

  fork(): SameLog {
    const copy = new SameLog(new Map(this.links), new Map(this.cursors));
    copy.isVacuous = this.isVacuous;
    return copy;
  }

  hash(): number {
    let sum = 0;
    for (const { entry, previousTerm } of this.links.values()) {
      sum = (sum + mix(mix(entry.term, previousTerm), entry.request?.sequence ?? 0)) | 0;
    }
    return finish(sum);
  }
}

function differ(world: WorldView, node: number, index: number, link: Link, entry: Entry): Finding {
  const [one, other] = [nodeIdOf(world, link.node), nodeIdOf(world, node)];
  return {
    message: `${one} and ${other} differ at or before position ${index} of epoch ${entry.term}`,
    facts: [
      { text: `${one} had ${describeAt(index, link.entry)}`, node: one, event: link.event },
      { text: `${other} has ${describeAt(index, entry)}`, node: other, event: world.eventIndex },
    ],
  };
}
