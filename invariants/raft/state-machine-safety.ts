/** State Machine Safety: extended Raft paper, Figure 3. */
import { finish, hashPlain, mix, type Finding, type WorldView } from '../../sim/engine/index.ts';
import { nodeIdOf } from '../nodes.ts';
import { Positions } from '../positions.ts';
import { isOfWitness, isSameData, lowestBase } from './server.ts';
import type { Change, Checker, Entry, Implementation, Property } from './server.ts';
import { aboutEntry } from './facts.ts';

/** The entry first applied at an index. For a snapshot or a witness only the term is known. */
interface Applied {
  readonly term: number;
  readonly entry: Entry | null;
  readonly node: number;
  readonly event: number;
  /** Computed on first use, and 0 until then. */
  hash: number;
}

export const stateMachineSafety: Property = {
  id: 'raft/state-machine-safety',
  title: 'no two servers ever apply different log entries for the same index',
  source: 'Raft (extended), Figure 3, §5.4.3; §7 for snapshots',
  needs: 'commit',
  check: (raft) => new StateMachineSafety(raft, new Positions()),
};

class StateMachineSafety implements Checker {
  private readonly raft: Implementation;
  private readonly applied: Positions<Applied>;

  constructor(raft: Implementation, applied: Positions<Applied>) {
    this.raft = raft;
    this.applied = applied;
  }

  onCompaction({ world }: Change): null {
    // The last term of a snapshot is still to be compared with what others applied there.
    this.applied.forget(lowestBase(this.raft, world) - 1);
    return null;
  }

  onLastApplied({ world, node, state, before }: Change): Finding | null {
    const { log, lastApplied } = state;
    let index = before.lastApplied + 1;
    // For compacted entries or an installed snapshot, only the last term can be compared.
    if (index <= log.baseIndex) {
      index = log.baseIndex;
      const finding = this.compare(world, node, index, log.baseTerm, null);
      if (finding !== null) return finding;
      index++;
    }
    // Nothing beyond the end of the log can have been applied.
    for (const last = Math.min(lastApplied, log.lastIndex); index <= last; index++) {
      const entry = log.at(index) as Entry; // firstIndex <= index <= lastIndex
      const finding = this.compare(world, node, index, entry.term, entry);
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): Checker {
    return new StateMachineSafety(this.raft, this.applied.fork());
  }

  hash(): number {
    let sum = 0;
    this.applied.each((index, applied) => {
      applied.hash ||= finish(hashPlain(mix(index, applied.term), applied.entry));
      sum = (sum + applied.hash) | 0;
    });
    return sum;
  }

  private compare(
    world: WorldView,
    node: number,
    index: number,
    term: number,
    entry: Entry | null,
  ): Finding | null {
    const first = this.applied.get(index);
    if (first !== undefined && first.entry === entry && entry !== null) return null;
    const second = { term, entry, node, event: world.eventIndex, hash: 0 };
    if (first === undefined || (!hasCommand(first) && first.term === term)) {
      this.applied.set(index, second);
      return null;
    }
    return isSame(first, second) ? null : differ(this.raft, world, index, first, second);
  }
}

function hasCommand({ entry }: Applied): boolean {
  return entry !== null && !isOfWitness(entry);
}

function isSame(first: Applied, second: Applied): boolean {
  if (first.term !== second.term) return false;
  if (!hasCommand(first) || !hasCommand(second)) return true;
  return isSameData(first.entry, second.entry);
}

function differ(
  raft: Implementation,
  world: WorldView,
  index: number,
  first: Applied,
  second: Applied,
): Finding {
  const names = [nodeIdOf(world, first.node), nodeIdOf(world, second.node)];
  const who = names[0] === names[1] ? `${names[0]}, at two times,` : `${names[0]} and ${names[1]}`;
  return {
    message: `${who} applied different entries at index ${index}`,
    facts: aboutEntry(
      index,
      [first, second].map(({ term, entry, node, event }) => ({
        text:
          entry === null
            ? `${nodeIdOf(world, node)} continues a snapshot ` +
              `that ends at index ${index} (term ${term})`
            : `${nodeIdOf(world, node)} applied index ${index} (${raft.describe(entry)})`,
        node: nodeIdOf(world, node),
        event,
      })),
    ),
  };
}
