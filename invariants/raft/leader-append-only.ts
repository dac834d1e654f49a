/** Leader Append-Only: extended Raft paper, Figure 3. */
import type { Finding } from '../../sim/engine/index.ts';
import type { Log } from '../../protocols/common/index.ts';
import { nodeIdOf } from '../nodes.ts';
import { isSameEntry } from './server.ts';
import type { Change, Checker, Entry, Implementation, Property } from './server.ts';
import { aboutEntry } from './facts.ts';

/** A leader's log as it was last seen. Immutable: forks share it. */
interface LastSeen {
  readonly log: Log<Entry>;
  readonly event: number;
}

export const leaderAppendOnly: Property = {
  id: 'raft/leader-append-only',
  title: 'a leader never overwrites or deletes entries in its log; it only appends new ones',
  source: 'Raft (extended), Figure 3, §5.3',
  needs: 'entry',
  check: (raft, world) =>
    new LeaderAppendOnly(
      raft,
      world.nodes.map(() => null),
    ),
};

class LeaderAppendOnly implements Checker {
  private readonly raft: Implementation;
  /** By server. Stale for servers that are not leaders. */
  private readonly lastSeen: (LastSeen | null)[];

  constructor(raft: Implementation, lastSeen: (LastSeen | null)[]) {
    this.raft = raft;
    this.lastSeen = lastSeen;
  }

  onElected(change: Change): null {
    this.remember(change);
    return null;
  }

  onLeaderLog(change: Change): Finding | null {
    const { node, state, before } = change;
    const lastSeen = this.lastSeen[node] as LastSeen; // Since it was elected.
    this.remember(change);
    let index = state.log.firstChange(before);
    // An entry may be replaced by its equal.
    while (index <= before.lastIndex && isSameEntry(lastSeen.log.at(index), state.log.at(index))) {
      index++;
    }
    return index > before.lastIndex ? null : removed(this.raft, change, lastSeen, index);
  }

  fork(): Checker {
    return new LeaderAppendOnly(this.raft, this.lastSeen.slice());
  }

  private remember({ world, node, state }: Change): void {
    this.lastSeen[node] = { log: state.log.fork(), event: world.eventIndex };
  }
}

function removed(
  raft: Implementation,
  { world, node, state }: Change,
  lastSeen: LastSeen,
  index: number,
): Finding {
  const name = nodeIdOf(world, node);
  const old = lastSeen.log.at(index);
  const entry = state.log.at(index);
  const verb = entry === undefined ? 'deleted' : 'overwrote';
  const { currentTerm } = state;
  return {
    message: `${name}, leader of term ${currentTerm}, ${verb} index ${index} of its own log`,
    facts: aboutEntry(index, [
      {
        text: `${name} led with ${has(raft, old)} at index ${index}`,
        node: name,
        event: lastSeen.event,
      },
      {
        text: `${name} leads with ${has(raft, entry)} at index ${index}`,
        node: name,
        event: world.eventIndex,
      },
    ]),
    witness: verb,
  };
}

function has(raft: Implementation, entry: Entry | undefined): string {
  return entry === undefined ? 'nothing' : `an entry (${raft.describe(entry)})`;
}
