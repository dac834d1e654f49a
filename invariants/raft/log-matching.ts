/** Log Matching: extended Raft paper, Figure 3. */
import { finish, hashPlain, mix, type Finding, type WorldView } from '../../sim/engine/index.ts';
import { nodeIdOf } from '../nodes.ts';
import { Positions } from '../positions.ts';
import { isOfWitness, isSameEntry, lowestBase, NONE } from './server.ts';
import type { Change, Checker, Entry, Implementation, Property, Server } from './server.ts';
import { aboutEntry } from './facts.ts';

/**
 * The only entry allowed at an index and term. `previousTerm` identifies the entry before it, so by
 * induction two logs that share an entry share all earlier ones.
 */
interface Link {
  readonly entry: Entry;
  readonly previousTerm: number;
  /** The node and the event at which it was first seen. */
  readonly node: number;
  readonly event: number;
  /** An entry of another term at the same index. */
  readonly other: Link | null;
  /** Computed on first use, and 0 until then. */
  hash: number;
}

export const logMatching: Property = {
  id: 'raft/log-matching',
  title:
    'if two logs contain an entry with the same index and term, then they are identical up to it',
  source: 'Raft (extended), Figure 3, §5.3; §7 for the snapshot that a log continues',
  needs: 'entry',
  check: (raft) => new LogMatching(raft, new Positions()),
};

class LogMatching implements Checker {
  private readonly raft: Implementation;
  private readonly links: Positions<Link>;

  constructor(raft: Implementation, links: Positions<Link>) {
    this.raft = raft;
    this.links = links;
  }

  onCompaction({ world, node, state }: Change): Finding | null {
    this.links.forget(lowestBase(this.raft, world));
    return compareWithSnapshot(world, node, state);
  }

  /** Checks the entries that are new since the last call. */
  onLog({ world, node, state, before }: Change): Finding | null {
    const { log } = state;
    // A restarted server has reloaded its log from disk, so all entries are checked.
    const first = before.incarnation === NONE ? log.firstIndex : log.firstChange(before);
    let previousTerm = log.termAt(first - 1);
    for (let index = first; index <= log.lastIndex; index++) {
      const entry = log.at(index) as Entry; // firstIndex <= first
      const finding = this.compare(world, node, index, entry, previousTerm);
      if (finding !== null) return finding;
      previousTerm = entry.term;
    }
    return null;
  }

  fork(): Checker {
    return new LogMatching(this.raft, this.links.fork());
  }

  hash(): number {
    let sum = 0;
    this.links.each((index, newest) => {
      for (let link: Link | null = newest; link !== null; link = link.other) {
        link.hash ||= finish(hashPlain(mix(index, link.previousTerm), link.entry));
        sum = (sum + link.hash) | 0;
      }
    });
    return sum;
  }

  private compare(
    world: WorldView,
    node: number,
    index: number,
    entry: Entry,
    previousTerm: number,
  ): Finding | null {
    if (index <= this.links.floor) return null;
    const newest = this.links.get(index) ?? null;
    let link = newest;
    while (link !== null && link.entry.term !== entry.term) link = link.other;
    // A witness's entry gives way to the first one with a command.
    const isFuller =
      link?.previousTerm === previousTerm && isOfWitness(link.entry) && !isOfWitness(entry);
    if (link === null || isFuller) {
      const event = world.eventIndex;
      this.links.set(index, { entry, previousTerm, node, event, other: newest, hash: 0 });
      return null;
    }
    if (link.previousTerm !== previousTerm) {
      const after = (term: number): string => `term ${entry.term}, after an entry of term ${term}`;
      const facts = [
        [link.node, link.event, after(link.previousTerm)] as const,
        [node, world.eventIndex, after(previousTerm)] as const,
      ];
      return differ(world, index, entry, facts, 'predecessor');
    }
    if (isSameEntry(link.entry, entry)) return null;
    const facts = [
      [link.node, link.event, this.raft.describe(link.entry)] as const,
      [node, world.eventIndex, this.raft.describe(entry)] as const,
    ];
    return differ(world, index, entry, facts, 'content');
  }
}

function differ(
  world: WorldView,
  index: number,
  { term }: Entry,
  facts: readonly (readonly [node: number, event: number, what: string])[],
  witness: string,
): Finding {
  const names = facts.map(([node]) => nodeIdOf(world, node));
  const who = names[0] === names[1] ? `${names[0]}, at two times,` : `${names[0]} and ${names[1]}`;
  const what = witness === 'content' ? 'with different contents' : 'after different entries';
  return {
    message: `${who} have an entry with index ${index} and term ${term} ${what}`,
    facts: aboutEntry(
      index,
      facts.map(([, event, fact], i) => ({
        text: `${names[i]}'s log has entry ${index} (${fact})`,
        node: names[i] as string,
        event,
      })),
    ),
    witness,
  };
}

/** §7: a snapshot replaces the log up to its last entry, so the remaining log must continue it. */
function compareWithSnapshot(world: WorldView, node: number, state: Server): Finding | null {
  const { snapshot, log } = state;
  if (snapshot === null) return null;
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const term = log.termAt(lastIncludedIndex);
  if (term === NONE || term === lastIncludedTerm) return null;
  const name = nodeIdOf(world, node);
  const event = world.eventIndex;
  return {
    message: `the log of ${name} does not continue its snapshot at index ${lastIncludedIndex}`,
    facts: aboutEntry(lastIncludedIndex, [
      { text: `the snapshot of ${name} ends with term ${lastIncludedTerm}`, node: name, event },
      { text: `the log of ${name} has term ${term} there`, node: name, event },
    ]),
    witness: 'snapshot',
  };
}
