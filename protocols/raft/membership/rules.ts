/**
 * The rules for membership (extended Raft paper §6; D §4) and leadership transfer (D §3.10). D is
 * Ongaro's dissertation. `../rules.ts` merges these with the other rules.
 */
import type { NodeId } from '../../../sim/engine/index.ts';
import {
  groupsOf,
  isJoint,
  isVoter,
  orderlyChange,
  type Configuration,
  type ConfigurationAt,
} from './configuration.ts';
import type { RequestVote } from '../messages.ts';
import { countIn } from '../quorum/majority.ts';
import { configurationOf, latestConfiguration, type RaftState } from '../state.ts';
import { optionsOf } from '../options.ts';

export const membershipRules = {
  /** D §4.4, bootstrapping: all servers start with the same members. Other nodes stay idle. */
  firstMembers: (
    members: readonly NodeId[] | null,
    nodes: readonly NodeId[],
    _self: NodeId,
  ): readonly NodeId[] => members ?? nodes,

  /** §6: the groups that each need their own majority for an election or a commit. */
  majorities: (
    state: RaftState,
    _agreement: 'election' | 'commit',
  ): readonly (readonly NodeId[])[] => groupsOf(configurationOf(state)),

  /** §6, D §4.2.1: only votes from members of the group count. */
  votesIn: countIn,

  /** D §4.2.2: the matchIndex of each group member. Copies on other servers do not count. */
  matchesIn: (state: RaftState, group: readonly NodeId[]): number[] => {
    const matches = new Array<number>(group.length);
    for (let i = 0; i < group.length; i++) {
      matches[i] = state.progress[group[i] as NodeId]?.matchIndex ?? 0;
    }
    return matches;
  },

  /**
   * D §4.2.1: learners and non-members do not campaign. D §4.2.2: a server that is being removed
   * may still be needed, until its removal is committed.
   */
  mayCampaign: (state: RaftState, self: NodeId): boolean => {
    if (isVoter(configurationOf(state), self)) return true;
    const { configurations, commitIndex } = state;
    const before = configurations[configurations.length - 2];
    if (before === undefined || latestConfiguration(state).index <= commitIndex) return false;
    return isVoter(before.configuration, self);
  },

  /** D §4.1: truncating an entry discards its configuration. Those at or below `last` are kept. */
  configurationsKept: (
    configurations: readonly ConfigurationAt[],
    last: number,
  ): readonly ConfigurationAt[] => {
    const latest = configurations[configurations.length - 1] as ConfigurationAt;
    if (latest.index <= last) return configurations;
    return configurations.filter(({ index }, i) => i === 0 || index <= last);
  },

  /** D §4.1: a change waits until the previous one is committed. */
  isChangeUnderWay: (state: RaftState): boolean =>
    latestConfiguration(state).index > state.commitIndex,

  /** Ongaro, raft-dev, 2015: no change before the leader has committed an entry of its term. */
  hasCommittedInTerm: (state: RaftState): boolean =>
    state.log.termAt(state.commitIndex) === state.currentTerm,

  /** D §4.3: one voter changes directly; more than one needs a joint configuration (§6). */
  nextConfiguration: orderlyChange,

  /**
   * §6: the leader leaves C_old,new once it is committed, unless it must wait for `leave-joint`.
   */
  jointToLeave: (state: RaftState): Configuration | null => {
    const { index, configuration } = latestConfiguration(state);
    const isDue = isJoint(configuration) && configuration.autoLeave;
    return isDue && index <= state.commitIndex ? configuration : null;
  },

  /** D §4.2.2: a leader that is not in the committed configuration steps down. */
  stepsDown: (state: RaftState, self: NodeId): boolean => !isVoter(configurationOf(state), self),

  /**
   * D §4.2.1: a learner may become a voter if it lags by less than an election timeout. Under load
   * it never has all committed entries, so the age of the first one that it lacks counts.
   */
  isCaughtUp: (state: RaftState, server: NodeId, nowMs: number): boolean => {
    const matchIndex = state.progress[server]?.matchIndex ?? 0;
    if (matchIndex >= state.commitIndex) return true;
    const lacked = state.log.at(matchIndex + 1);
    // Only this leader's own entries have a time by its clock.
    if (lacked?.term !== state.currentTerm || lacked.request === null) return false;
    return nowMs - lacked.request.stamp < optionsOf(state).electionTimeoutMinMs;
  },

  /** D §4.2.1: a learner that is down lacks nothing while the leader is idle, but cannot vote. */
  isResponsive: (state: RaftState, server: NodeId, nowMs: number): boolean => {
    const { respondedAt = -Infinity } = state.progress[server] ?? {};
    return nowMs - respondedAt < optionsOf(state).electionTimeoutMinMs;
  },

  /**
   * A learner gets no entries before the leader has committed one in its term. It could otherwise
   * have the best log without campaigning, and refuse its vote to a server that has promoted it.
   */
  mayReplicateTo: (state: RaftState, server: NodeId): boolean =>
    !configurationOf(state).learners.includes(server) ||
    state.log.termAt(state.commitIndex) === state.currentTerm,

  /**
   * A server waits longer if a candidate that it does not ask for votes has a better log. That
   * candidate hears of each term only in a refusal, so its requests would always come too late.
   */
  waitsForCandidate: (
    state: RaftState,
    { candidateId, lastLogIndex, lastLogTerm }: RequestVote,
  ): boolean => {
    const { role, log } = state;
    if (role === 'leader' || isVoter(configurationOf(state), candidateId)) return false;
    return lastLogTerm === log.lastTerm ? lastLogIndex > log.lastIndex : lastLogTerm > log.lastTerm;
  },

  /** D §3.10: the target must be a voter. */
  mayTransferTo: (state: RaftState, to: NodeId): boolean => isVoter(configurationOf(state), to),

  /** D §3.10: the target wins only if it has all of the leader's log. */
  isReadyForTransfer: (state: RaftState, to: NodeId): boolean =>
    state.progress[to]?.matchIndex === state.log.lastIndex,

  /** D §3.10: a leader accepts no new requests during a transfer. */
  acceptsRequests: (state: RaftState): boolean => state.transfer === null,

  /**
   * Whether the `priorities` option allows a vote for this candidate. If the logs are equal, a
   * server does not vote for a candidate whose priority is lower than its own.
   */
  isPreferred: (
    state: RaftState,
    candidate: Pick<RequestVote, 'candidateId' | 'lastLogIndex' | 'lastLogTerm'>,
    self: NodeId,
  ): boolean => {
    const { log } = state;
    const { priorities } = optionsOf(state);
    if (priorities === null) return true;
    const { lastLogIndex, lastLogTerm } = candidate;
    if (lastLogTerm > log.lastTerm || lastLogIndex > log.lastIndex) return true;
    return (priorities[candidate.candidateId] ?? 0) >= (priorities[self] ?? 0);
  },
};
