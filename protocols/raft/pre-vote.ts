/**
 * Pre-Vote: Ongaro's dissertation §9.6. A server checks that it could win before it starts a term.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import { tallyVotes } from './agreement.ts';
import { hasRecentLeaderContact, limitContactToNow } from './contact.ts';
import { startElection } from './election.ts';
import type { PreVote, PreVoteReply, RaftEffects } from './messages.ts';
import * as notes from './notes.ts';
import type { RaftRules } from './rules.ts';
import { sendToVoters, type RaftState } from './state.ts';
import { adoptNewerTerm, restartElectionTimer } from './terms.ts';
import { optionsOf } from './options.ts';

/** The election timer fired: begin an election, or ask whether one could be won. */
export function onElectionTimeout(rules: RaftRules, state: RaftState, effects: RaftEffects): void {
  if (state.role === 'leader') return;
  // Dissertation §6.2: a server that does not campaign must forget its leader too. It could
  // otherwise send clients back to a former leader forever.
  state.leaderId = null;
  if (!rules.mayCampaign(state, effects.self)) return;
  if (state.role !== 'follower') effects.note?.(...notes.campaignFailed(state, effects));
  if (optionsOf(state).preVote) askForPreVotes(rules, state, effects);
  else startElection(rules, state, effects);
}

/** Changes neither the term nor the vote. */
function askForPreVotes(rules: RaftRules, state: RaftState, effects: RaftEffects): void {
  state.role = 'pre-candidate';
  state.leaderId = null;
  state.votesGranted = [effects.self];
  restartElectionTimer(rules, state, effects);
  if (tallyVotes(rules, state, state.votesGranted) === 'won') {
    startElection(rules, state, effects);
    return;
  }
  const request: PreVote = {
    type: 'PreVote',
    term: state.currentTerm + 1,
    candidateId: effects.self,
    lastLogIndex: state.log.lastIndex,
    lastLogTerm: state.log.lastTerm,
  };
  sendToVoters(state, request, effects);
}

/** Answers a pre-vote without changing the term, the vote or the election timer. */
export function onPreVote(
  rules: RaftRules,
  state: RaftState,
  request: PreVote,
  effects: RaftEffects,
): void {
  limitContactToNow(state, effects);
  const refusal = whyRefused(rules, state, request, effects);
  const voteGranted = refusal === null;
  if (!voteGranted) effects.note?.(...notes.preVoteRefused(refusal, state, request));
  const term = voteGranted ? request.term : state.currentTerm;
  effects.send(request.candidateId, { type: 'PreVoteReply', term, voteGranted });
}

/** The first condition for a pre-vote that the candidate does not meet, or null. */
function whyRefused(
  rules: RaftRules,
  state: RaftState,
  request: PreVote,
  effects: RaftEffects,
): notes.PreVoteRefusal | null {
  if (hasRecentLeaderContact(state, effects)) return 'leader-alive';
  if (request.term <= state.currentTerm) return 'stale-candidate';
  if (!rules.isUpToDate(request, state.log)) return 'log-behind';
  return rules.isPreferred(state, request, effects.self) ? null : 'low-priority';
}

export function onPreVoteReply(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  reply: PreVoteReply,
  effects: RaftEffects,
): void {
  if (!reply.voteGranted) {
    if (adoptNewerTerm(rules, state, reply.term, effects)) effects.persist();
    return;
  }
  if (state.role !== 'pre-candidate' || reply.term !== state.currentTerm + 1) return;
  state.votesGranted = rules.addVote(state.votesGranted, from);
  if (tallyVotes(rules, state, state.votesGranted) === 'won') startElection(rules, state, effects);
}
