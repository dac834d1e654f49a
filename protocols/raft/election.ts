/** Leader election: extended Raft paper §5.2, with the restriction of §5.4.1. */
import type { NodeId } from '../../sim/engine/index.ts';
import { tallyGroups } from './agreement.ts';
import { hasRecentLeaderContact, limitContactToNow } from './contact.ts';
import { membersOf } from './membership/configuration.ts';
import type { RaftEffects, RequestVote, RequestVoteReply } from './messages.ts';
import * as notes from './notes.ts';
import { jointVote } from './quorum/joint.ts';
import { appendEntry, broadcastAppendEntries, restartHeartbeatTimer } from './replication.ts';
import type { RaftRules } from './rules.ts';
import { configurationOf, sendToVoters, stopTransfer, type RaftState } from './state.ts';
import { adoptNewerTerm, restartElectionTimer } from './terms.ts';
import { optionsOf } from './options.ts';

/** Figure 2, candidates: increment the term, vote for self, and request votes from all voters. */
export function startElection(
  rules: RaftRules,
  state: RaftState,
  effects: RaftEffects,
  isTransfer = false,
): void {
  state.currentTerm++;
  state.role = 'candidate';
  state.leaderId = null;
  state.votedFor = effects.self;
  state.votesGranted = [];
  restartElectionTimer(rules, state, effects);
  effects.log({ event: 'election_started', term: state.currentTerm });
  // The candidate's own vote counts once it is durable (onPersisted). The requests also wait.
  state.voteToken = effects.persist();
  const request: RequestVote = {
    type: 'RequestVote',
    term: state.currentTerm,
    candidateId: effects.self,
    lastLogIndex: state.log.lastIndex,
    lastLogTerm: state.log.lastTerm,
    ...(isTransfer ? { leadershipTransfer: true } : {}),
  };
  sendToVoters(state, request, effects);
}

/** Figure 2, RequestVote RPC, receiver implementation. */
export function onRequestVote(
  rules: RaftRules,
  state: RaftState,
  request: RequestVote,
  effects: RaftEffects,
): void {
  const isWanted = request.leadershipTransfer === true;
  if (!isWanted && isBoundToLeader(rules, state, effects)) {
    effects.note?.(...notes.voteIgnored(state, request, effects));
    return;
  }
  const isNewTerm = adoptNewerTerm(rules, state, request.term, effects);
  const refusal = whyRefused(rules, state, request, effects.self);
  const voteGranted = refusal === null;
  if (voteGranted) state.votedFor = request.candidateId;
  else effects.note?.(...notes.voteRefused(refusal, state, request));
  if (rules.voteRestartsTimer(voteGranted)) restartElectionTimer(rules, state, effects);
  else if (rules.waitsForCandidate(state, request)) postponeElection(rules, state, effects);
  // The reply must not be sent before the term and vote are on disk.
  if (isNewTerm || voteGranted) effects.persist();
  const term = state.currentTerm;
  effects.send(request.candidateId, { type: 'RequestVoteReply', term, voteGranted });
}

/** Adds the longest timeout, within which the other candidate asks again. */
function postponeElection(rules: RaftRules, state: RaftState, effects: RaftEffects): void {
  const [least, most] = rules.electionTimeout(optionsOf(state));
  effects.setTimer('election', least + most, 2 * most);
}

/** The first condition for a vote that the candidate does not meet, or null. */
function whyRefused(
  rules: RaftRules,
  state: RaftState,
  request: RequestVote,
  self: NodeId,
): notes.VoteRefusal | null {
  if (request.term !== state.currentTerm) return 'stale-candidate';
  if (!rules.voteIsFree(state, request.candidateId)) return 'vote-taken';
  if (!rules.isUpToDate(request, state.log)) return 'log-behind';
  if (request.leadershipTransfer === true) return null;
  return rules.isPreferred(state, request, self) ? null : 'low-priority';
}

/**
 * Dissertation §4.2.3: a server that has recently heard from a leader ignores vote requests. With
 * leases (§6.4.1), safety depends on this, so it applies even after a restart, when the server no
 * longer knows the leader.
 */
function isBoundToLeader(rules: RaftRules, state: RaftState, effects: RaftEffects): boolean {
  const { checkQuorum, reads } = optionsOf(state);
  if (checkQuorum || reads === 'lease') limitContactToNow(state, effects);
  if (checkQuorum && hasRecentLeaderContact(state, effects)) return true;
  return reads === 'lease' && rules.keepsPromise(state, effects.now());
}

/** Figure 2, candidates: votes from a majority make a leader. */
export function onRequestVoteReply(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  reply: RequestVoteReply,
  effects: RaftEffects,
): void {
  if (adoptNewerTerm(rules, state, reply.term, effects)) {
    effects.persist();
    return;
  }
  if (!rules.countsVoteReply(state, reply.term) || !reply.voteGranted) return;
  countVote(rules, state, from, effects);
}

export function countVote(
  rules: RaftRules,
  state: RaftState,
  voter: NodeId,
  effects: RaftEffects,
): void {
  if (state.role !== 'candidate') return;
  state.votesGranted = rules.addVote(state.votesGranted, voter);
  const groups = rules.majorities(state, 'election');
  const results = tallyGroups(rules, groups, state.votesGranted);
  if (jointVote(results) === 'won') becomeLeader(rules, state, effects);
  else if (effects.note) notes.ifHalfElected(state, groups, results, effects);
}

/** Figure 2, leaders: reinitialize volatile state and append a no-op for the new term (§8). */
function becomeLeader(rules: RaftRules, state: RaftState, effects: RaftEffects): void {
  state.role = 'leader';
  state.leaderId = effects.self;
  effects.log({ event: 'leader_elected', term: state.currentTerm });
  stopTransfer(state, effects, effects.self);
  state.votesGranted = [];
  state.progress = rules.progressRemembered(state.progress);
  state.persisting = [];
  state.isBatching = false;
  const nextIndex = state.log.lastIndex + 1;
  for (const server of membersOf(configurationOf(state))) {
    state.progress[server] ??= { nextIndex, matchIndex: 0, active: true, snapshot: null };
  }
  effects.cancelTimer('election');
  if (optionsOf(state).checkQuorum) restartQuorumTimer(state, effects);
  appendEntry(rules, state, { term: state.currentTerm, request: null }, effects);
  // Broadcasting the no-op also serves as the first heartbeat.
  broadcastAppendEntries(rules, state, effects);
  restartHeartbeatTimer(state, effects);
}

/** Dissertation §6.2: the leader steps down if no majority responds before this timer fires. */
export function restartQuorumTimer(state: RaftState, effects: RaftEffects): void {
  const { electionTimeoutMaxMs } = optionsOf(state);
  effects.setTimer('quorum', electionTimeoutMaxMs, electionTimeoutMaxMs);
}
