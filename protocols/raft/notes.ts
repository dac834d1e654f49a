/**
 * The sentences of Raft's notes. They give what the server has compared, and not what the paper
 * concludes from it, so that they stay true when a mutant replaces a rule.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import { requestWithId } from '../common/index.ts';
import { electorateOf, isJoint, type Configuration } from './membership/configuration.ts';
import type { AppendEntries, InstallSnapshot, PreVote, RequestVote } from './messages.ts';
import type { LoggedRequest, RaftEffects } from './messages.ts';
import type { RaftNoteKind } from './note-kinds.ts';
import { optionsOf } from './options.ts';
import type { VoteResult } from './quorum/majority.ts';
import { hasRecentLeaderContact } from './contact.ts';
import { configurationOf, latestConfiguration } from './state.ts';
import type { AskedRead, RaftState, Read } from './state.ts';

/** The arguments of `effects.note`. */
type Note = readonly [kind: RaftNoteKind, text: string];

/** Longer lists of servers are only counted. */
const MOST_NAMES = 9;

type Unfit = 'log-behind' | 'low-priority';
export type VoteRefusal = 'stale-candidate' | 'vote-taken' | Unfit;
export type PreVoteRefusal = 'stale-candidate' | 'leader-alive' | Unfit;

export function voteRefused(why: VoteRefusal, state: RaftState, request: RequestVote): Note {
  const { currentTerm, votedFor } = state;
  const refuses = `refuses ${request.candidateId} a vote in term ${request.term}`;
  if (why === 'stale-candidate') return [why, `${refuses}: it is in term ${currentTerm}`];
  if (why === 'vote-taken') {
    const reason =
      votedFor === null
        ? 'voteIsFree forbids it, although it has not voted'
        : `it has voted for ${votedFor}`;
    return [why, `${refuses}: ${reason}`];
  }
  return unfitCandidate(why, state, request, refuses);
}

export function preVoteRefused(why: PreVoteRefusal, state: RaftState, request: PreVote): Note {
  const refuses = `refuses ${request.candidateId} a pre-vote`;
  if (why === 'leader-alive') return leaderAlive(state, refuses);
  if (why === 'stale-candidate') {
    const reason = `it is in term ${state.currentTerm} already`;
    return [why, `${refuses} for term ${request.term}: ${reason}`];
  }
  return unfitCandidate(why, state, request, refuses);
}

function unfitCandidate(
  why: Unfit,
  { log }: RaftState,
  request: RequestVote | PreVote,
  refuses: string,
): Note {
  if (why === 'low-priority') return [why, `${refuses}: it has a higher priority`];
  const own = `its log ends at ${log.lastIndex} in term ${log.lastTerm}`;
  const { candidateId, lastLogIndex, lastLogTerm } = request;
  const other = `${candidateId}'s at ${lastLogIndex} in term ${lastLogTerm}`;
  return [why, `${refuses}: ${own}, and ${other}`];
}

export function voteIgnored(state: RaftState, request: RequestVote, effects: RaftEffects): Note {
  const ignores = `ignores ${request.candidateId}'s RequestVote`;
  if (hasRecentLeaderContact(state, effects)) return leaderAlive(state, ignores);
  return ['lease-respected', `${ignores}: a leader's lease may still be running`];
}

function leaderAlive({ leaderId }: RaftState, decision: string): Note {
  return ['leader-alive', `${decision}: it still takes ${leaderId} for the leader`];
}

/** The election timer of a candidate or pre-candidate has fired. */
export function campaignFailed(state: RaftState, { nodes }: RaftEffects): Note {
  const { role, currentTerm, votesGranted } = state;
  const voters = names(nodes.filter((server) => votesGranted.includes(server)));
  const from = votesGranted.length === 0 ? 'from no server' : `only from ${voters}`;
  return role === 'candidate'
    ? ['election-failed', `fails to win term ${currentTerm}: it has votes ${from}`]
    : ['pre-vote-failed', `starts no election: it has pre-votes ${from}`];
}

/** Writes a note if a candidate that has not won has a quorum in one of two groups of voters. */
export function ifHalfElected(
  { currentTerm }: RaftState,
  groups: readonly (readonly NodeId[])[],
  results: readonly VoteResult[],
  effects: RaftEffects,
): void {
  const won = groups.find((group, i) => group.length > 0 && results[i] === 'won');
  const open = groups.find((_group, i) => results[i] !== 'won');
  if (won === undefined || open === undefined) return;
  const reason = `it counts a quorum of ${names(won)}, but none of ${names(open)}`;
  effects.note?.('joint-majority', `waits for more votes in term ${currentTerm}: ${reason}`);
}

export function noQuorum(state: RaftState, active: readonly NodeId[], self: NodeId): Note {
  const others = active.filter((server) => server !== self);
  const heard = others.length === 0 ? 'from no other server' : `only from ${names(others)}`;
  const { electionTimeoutMaxMs } = optionsOf(state);
  return ['no-quorum', `steps down: it has had replies ${heard} for ${electionTimeoutMaxMs} ms`];
}

export function staleLeader(state: RaftState, message: AppendEntries | InstallSnapshot): Note {
  const refuses = `refuses ${message.leaderId}'s ${message.type} of term ${message.term}`;
  return ['stale-leader', `${refuses}: it is in term ${state.currentTerm}`];
}

/**
 * Writes a note if the consistency check has failed for a log that this leader has yet to repair.
 * Afterwards a failure is routine: one message has overtaken another.
 */
export function ifUnrepaired(state: RaftState, message: AppendEntries, effects: RaftEffects): void {
  if (state.log.lastTerm !== message.term) effects.note?.(...logMismatch(state, message));
}

function logMismatch({ log }: RaftState, message: AppendEntries): Note {
  const { leaderId, prevLogIndex, prevLogTerm } = message;
  const refuses = `refuses ${leaderId}'s entries after ${prevLogIndex}`;
  if (prevLogIndex > log.lastIndex) {
    return ['log-gap', `${refuses}: its log ends at ${log.lastIndex}`];
  }
  const reason = `its entry ${prevLogIndex} is of term ${log.termAt(prevLogIndex)}`;
  return ['log-conflict', `${refuses}: ${reason}, not ${prevLogTerm}`];
}

/** The entries after `kept` are about to be discarded. */
export function truncation({ log }: RaftState, message: AppendEntries, kept: number): Note {
  const first = Math.max(kept + 1, log.firstIndex);
  const sent = message.entries[first - message.prevLogIndex - 1];
  const range = first === log.lastIndex ? `entry ${first}` : `entries ${first}–${log.lastIndex}`;
  const own = `its entry ${first} is of term ${log.termAt(first)}`;
  const other = `${message.leaderId} sends ${sent ? `one of term ${sent.term}` : 'none'}`;
  return ['truncate', `discards ${range}: ${own}, and ${other}`];
}

/** Writes a note if the entry whose replicas a leader has counted is of an earlier term. */
export function ifOldTerm(
  { log, currentTerm, progress }: RaftState,
  index: number,
  commits: boolean,
  effects: RaftEffects,
): void {
  const term = log.termAt(index);
  if (term < 0 || term >= currentTerm) return;
  const replicas = effects.nodes.filter(
    (server) => server === effects.self || (progress[server]?.matchIndex ?? 0) >= index,
  );
  const counting = `entry ${index} by counting replicas (${names(replicas)})`;
  const age = `the entry is from the earlier term ${term}`;
  if (commits) effects.note?.('old-term-committed', `commits ${counting}, although ${age}`);
  else effects.note?.('old-term', `does not commit ${counting}: ${age}`);
}

export function logFull(state: RaftState): Note {
  const limit = optionsOf(state).maxUncommittedBytes;
  return ['log-full', `refuses a request: it counts ${limit} or more uncommitted bytes`];
}

/** Writes a note if a leader's state machine is about to skip this request. */
export function ifDuplicate(
  { role, machine }: RaftState,
  request: LoggedRequest,
  effects: RaftEffects,
): void {
  if (role !== 'leader' || !machine.wouldSkip(request, request.stamp)) return;
  const reason = 'it has applied that request, or a later one of the client';
  effects.note?.('duplicate', `skips a copy of ${requestWithId(request)}: ${reason}`);
}

export function snapshotInstalled(state: RaftState, message: InstallSnapshot): Note {
  const reason = `it had committed up to ${state.commitIndex}`;
  return ['install-snapshot', `installs ${snapshotText(message)}: ${reason}`];
}

export function snapshotIgnored(state: RaftState, message: InstallSnapshot): Note {
  const reason = `it has committed up to ${state.commitIndex}`;
  return ['stale-snapshot', `ignores ${snapshotText(message)}: ${reason}`];
}

function snapshotText({ leaderId, lastIncludedIndex }: InstallSnapshot): string {
  return `${leaderId}'s snapshot up to entry ${lastIncludedIndex}`;
}

export function immediateRead(state: RaftState, effects: RaftEffects): Note {
  const answers = 'answers a read from its own state';
  if (optionsOf(state).reads === 'local') {
    return ['local-read', `${answers}, without checking that it still leads`];
  }
  const ageMs = Math.round(effects.now() - (state.reading?.confirmedAtMs ?? 0));
  return ['lease-read', `${answers}: by its clock, its lease is ${ageMs} ms old`];
}

export function indexRead({ reading }: RaftState, { round }: Read, effects: RaftEffects): Note {
  const others = effects.nodes.filter(
    (server) => server !== effects.self && (reading?.acknowledged[server] ?? 0) >= round,
  );
  const reason = `${names(others) || 'no other server'} acknowledged its heartbeat round ${round}`;
  return ['index-read', `answers a read without a log entry: ${reason}`];
}

export function followerRead({ role, lastApplied }: RaftState, { readIndex }: AskedRead): Note {
  const reason = `it got the read index ${readIndex}, and has applied up to ${lastApplied}`;
  return ['follower-read', `answers a read as a ${role}: ${reason}`];
}

export function changePostponed(state: RaftState, isUnderWay: boolean): Note {
  const refuses = 'refuses a change of members';
  if (isUnderWay) {
    const { index } = latestConfiguration(state);
    return ['change-in-progress', `${refuses}: it has not committed the one in entry ${index}`];
  }
  return [
    'change-too-early',
    `${refuses}: it has committed no entry of its term ${state.currentTerm}`,
  ];
}

export function newConfiguration(configuration: Configuration): Note {
  const { voters, outgoing, learners } = configuration;
  const rest = learners.length === 0 ? '' : `, learners ${names(learners)}`;
  if (isJoint(configuration)) {
    const groups = `old voters ${names(outgoing)}, new voters ${names(voters)}`;
    return ['enter-joint', `logs a joint configuration: ${groups}${rest}`];
  }
  return ['reconfigure', `logs a new configuration: voters ${names(voters)}${rest}`];
}

export function leaderRemoved(state: RaftState): Note {
  const voters = names(electorateOf(configurationOf(state)));
  return ['leader-removed', `steps down: it has committed a configuration of ${voters}`];
}

export function handOver({ progress, log }: RaftState, to: NodeId): Note {
  const matchIndex = progress[to]?.matchIndex ?? 0;
  const reason = `${to} has acknowledged ${matchIndex} of its ${log.lastIndex} entries`;
  return ['transfer', `tells ${to} to take over: ${reason}`];
}

export function transferRefused(to: NodeId): Note {
  return ['transfer-refused', `refuses to hand over to ${to}: ${to} is not a voter`];
}

export function transferTimedOut(to: NodeId): Note {
  return ['transfer-timeout', `gives up the transfer: it has not seen ${to} take over in time`];
}

function names(servers: readonly NodeId[]): string {
  return servers.length > MOST_NAMES ? `${servers.length} servers` : servers.join(' ');
}
