/** The early warnings about a leader's counts, which the built-in Raft shares with any other. */
import {
  commitInOwnTerm,
  diskOf,
  endsInEarlierTerm,
  hasEntry,
  isCountExcused,
  leaderHasVotes,
  nodeIdOf,
  NONE,
  VoteCount,
  wrongOldCommit,
  type Electorates,
  type StepRule,
} from '../../../invariants/index.ts';
import type { Finding, Warning, WorldView } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import type { RaftState } from '../state.ts';
import { groupsOf } from './membership.ts';
import { raftInvariant, type Change, type Checker, type RaftInvariant } from './watch.ts';

export const countingWarnings: readonly RaftInvariant[] = [
  warningOf(leaderHasVotes, () => new Votes(new VoteCount())),
  warningOf(commitInOwnTerm, () => new Commits(0)),
];

function warningOf(rule: StepRule, check: () => Checker): RaftInvariant {
  const invariant = raftInvariant({ ...rule, isEarlyWarning: true }, check);
  return { ...invariant, isOnDemand: true, protects: rule.protects };
}

class Votes implements Checker {
  /** A voter that has restarted without its vote may abstain, so only a second vote is proof. */
  suspicion: Warning | null = null;
  private readonly count: VoteCount;

  constructor(count: VoteCount) {
    this.count = count;
  }

  onVoter({ world, node, state, before }: Change): Finding | null {
    const shortfall = this.count.onChange({
      node,
      name: nodeIdOf(world, node),
      event: world.eventIndex,
      role: state.role,
      term: state.currentTerm,
      votedFor: state.votedFor,
      electorates: electoratesOf(state),
      isStarting: before.incarnation === NONE,
      trueUntil: Infinity,
    });
    if (shortfall === null || isExcused(world)) return null;
    if (shortfall.isProven) return shortfall.finding;
    this.suspicion ??= { ...shortfall.finding, id: 'raft-votes-missing' };
    return null;
  }

  fork(): Checker {
    const copy = new Votes(this.count.fork());
    copy.suspicion = this.suspicion;
    return copy;
  }
}

class Commits implements Checker {
  private highest: number;

  constructor(highest: number) {
    this.highest = highest;
  }

  onCommitIndex({ world, node, state, before }: Change): Finding | null {
    if (state.commitIndex <= this.highest) return null;
    this.highest = state.commitIndex;
    if (before.leads !== state.currentTerm || !endsInEarlierTerm(state)) return null;
    // The commit may have let the leader change the voters.
    const hasSameVoters = before.configurations?.at(-1)?.index === latestOf(state).index;
    if (!hasSameVoters || isExcused(world)) return null;
    const name = nodeIdOf(world, node);
    const commit = { name, event: world.eventIndex, state, electorates: electoratesOf(state) };
    return wrongOldCommit(commit, (voter, index, term) => {
      const view = world.nodes[world.nodeIds.indexOf(voter)];
      const { log }: Partial<RaftState> = view?.state ?? diskOf(view) ?? {};
      return log === undefined || !hasEntry(log, index, term);
    });
  }

  fork(): Checker {
    return new Commits(this.highest);
  }
}

function latestOf({ configurations }: RaftState): ConfigurationAt {
  return configurations.at(-1) as ConfigurationAt;
}

function electoratesOf(state: RaftState): Electorates {
  return groupsOf(latestOf(state).configuration);
}

function isExcused(world: WorldView): boolean {
  return 'hasOwnQuorum' in world.protocol || isCountExcused(world);
}
