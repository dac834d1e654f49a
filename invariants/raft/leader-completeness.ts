/** Leader Completeness: extended Raft paper, Figure 3. */
import { finish, mix, type Finding, type WorldView } from '../../sim/engine/index.ts';
import type { Log } from '../../protocols/common/index.ts';
import { nodeIdOf } from '../nodes.ts';
import type { Change, Checker, Entry, Implementation, Property } from './server.ts';
import { aboutEntry } from './facts.ts';

/**
 * The longest prefix known to be committed in or before a term. By Log Matching, its last index and
 * that entry's term identify all entries in it.
 */
interface Commit {
  /** The term in which the prefix was known to be committed. */
  readonly inTerm: number;
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  readonly node: number;
  readonly event: number;
}

/** A leader with its log as it was when it was elected. */
interface Leader {
  readonly term: number;
  readonly log: Log<Entry>;
  readonly node: number;
  readonly event: number;
  /** Computed on first use, and 0 until then. */
  hash: number;
}

/** The most leaders and commits that are kept, even if a lagging server still needs older ones. */
const REMEMBERED = 16;

export const leaderCompleteness: Property = {
  id: 'raft/leader-completeness',
  title: 'an entry committed in a term is in the logs of the leaders of all higher terms',
  source: 'Raft (extended), Figure 3, §5.4',
  needs: 'commit',
  check: (raft) => new LeaderCompleteness(raft, [], []),
};

class LeaderCompleteness implements Checker {
  private readonly raft: Implementation;
  /** Sorted: `inTerm` and `index` both increase strictly. */
  private readonly commits: Commit[];
  private readonly leaders: Leader[];

  constructor(raft: Implementation, commits: Commit[], leaders: Leader[]) {
    this.raft = raft;
    this.commits = commits;
    this.leaders = leaders;
  }

  onElected({ world, node, state }: Change): Finding | null {
    const { currentTerm: term, log } = state;
    this.forget(this.raft.lowestTerm(world));
    const leader = { term, log: log.fork(), node, event: world.eventIndex, hash: 0 };
    this.leaders.push(leader);
    const commit = this.commits[lastCommit(this.commits, term - 1)];
    return commit === undefined ? null : compare(world, commit, leader);
  }

  /** A commit seen late counts for the leaders that were elected in the meantime, too. */
  onCommitIndex({ world, node, state }: Change): Finding | null {
    const { log } = state;
    // A commit index beyond the end of the log has no entry to compare.
    const index = Math.min(state.commitIndex, log.lastIndex);
    // Nothing is committed yet. Recording that would make equal states hash differently.
    if (index === 0) return null;
    // A crash may reset `currentTerm` below the term of an entry that the server knows is
    // committed.
    const inTerm = Math.max(state.currentTerm, log.termAt(index));
    const { commits, leaders } = this;
    // Such a server does not show when that was. It may have been later than the entry's term.
    if (inTerm > state.currentTerm && (commits.at(-1)?.index ?? 0) >= index) return null;
    const last = lastCommit(commits, inTerm);
    if (last >= 0 && (commits[last] as Commit).index >= index) return null;
    const term = log.termAt(index);
    const commit = { inTerm, index, term, node, event: world.eventIndex };
    this.insert(commit, last);
    for (let i = 0; i < leaders.length; i++) {
      const leader = leaders[i] as Leader;
      if (leader.term <= inTerm) continue;
      const finding = compare(world, commit, leader);
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): Checker {
    return new LeaderCompleteness(this.raft, this.commits.slice(), this.leaders.slice());
  }

  hash(): number {
    let h = 0;
    for (const { inTerm, index, term } of this.commits) h = mix(mix(mix(h, inTerm), index), term);
    let sum = 0;
    for (const leader of this.leaders) {
      leader.hash ||= finish(mix(leader.log.hash(0), leader.term));
      sum = (sum + leader.hash) | 0;
    }
    return mix(h, sum);
  }

  /**
   * Inserts a commit after position `last` of `commits`, and removes those that it makes redundant.
   */
  private insert(commit: Commit, last: number): void {
    const { commits } = this;
    const first = last >= 0 && commits[last]?.inTerm === commit.inTerm ? last : last + 1;
    let end = last + 1;
    while (end < commits.length && (commits[end] as Commit).index <= commit.index) end++;
    if (end === first + 1) commits[first] = commit;
    else commits.splice(first, end - first, commit);
  }

  /** Forgets what is no longer needed, because no server can commit or win below this term. */
  private forget(belowTerm: number): void {
    const { commits, leaders } = this;
    const superfluous = Math.max(lastCommit(commits, belowTerm - 1), commits.length - REMEMBERED);
    if (superfluous > 0) commits.splice(0, superfluous);
    let kept = 0;
    for (const leader of leaders) if (leader.term > belowTerm) leaders[kept++] = leader;
    leaders.length = kept;
    if (kept >= REMEMBERED) leaders.shift();
  }
}

/** The position in `commits` of the last commit in this term or an earlier one, or -1. */
function lastCommit(commits: readonly Commit[], inTerm: number): number {
  let i = commits.length - 1;
  while (i >= 0 && (commits[i] as Commit).inTerm > inTerm) i--;
  return i;
}

function compare(world: WorldView, commit: Commit, leader: Leader): Finding | null {
  const { index, inTerm } = commit;
  const { log } = leader;
  // A compacted prefix was applied, so State Machine Safety covers it.
  if (index < log.baseIndex || log.termAt(index) === commit.term) return null;
  const who = nodeIdOf(world, commit.node);
  const name = nodeIdOf(world, leader.node);
  const entry = `entry ${index} of term ${commit.term}`;
  const end = log.lastIndex === 0 ? 'an empty log' : `a log up to entry ${log.lastIndex}`;
  const instead = index > log.lastIndex ? end : `entry ${index} of term ${log.termAt(index)}`;
  const when = `committed in term ${inTerm}`;
  return {
    message: `${name} leads term ${leader.term} without ${entry}, which ${who} ${when}`,
    facts: aboutEntry(index, [
      { text: `${who} commits ${entry}`, node: who, event: commit.event },
      { text: `${name} now leads with ${instead}`, node: name, event: leader.event },
    ]),
    witness: index > log.lastIndex ? 'missing' : 'different',
  };
}
