/** Log replication: extended Raft paper §5.3. */
import { earnAppends, earnProbe, mayAppend, mayGoBack, mayProbe } from '../common/index.ts';
import { noteReached } from '../common/index.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import { advanceCommitIndex } from './commitment.ts';
import { membersOf } from './membership/configuration.ts';
import {
  ensureFlow,
  hasRoom,
  answersProbe,
  isOpen,
  noteMatch,
  noteSent,
  probeFrom,
} from './flow.ts';
import { followLog } from './membership/log.ts';
import type { AppendEntries, AppendEntriesReply, Entry, RaftEffects } from './messages.ts';
import { beginRound, attachRound, recordRoundReply } from './rounds.ts';
import type { RaftRules } from './rules.ts';
import { sendSnapshot } from './snapshot.ts';
import { noteTruncation, noteWrite } from './storage.ts';
import { configurationOf, type Progress, type RaftState } from './state.ts';
import { adoptNewerTerm } from './terms.ts';
import { optionsOf } from './options.ts';

/** Appends an entry to the leader's own log. The caller replicates it. */
export function appendEntry(
  rules: RaftRules,
  state: RaftState,
  entry: Entry,
  effects: RaftEffects,
): void {
  const index = rules.positionOfNewEntry(state);
  if (index <= state.log.lastIndex) noteTruncation(rules, state, index - 1);
  state.log.truncate(index - 1);
  state.log.append(entry);
  followLog(rules, state, index);
  // Followers may write in parallel with the leader (dissertation §10.2.1): no barrier.
  const token = effects.persist({ barrier: false });
  state.persisting.push({ token, index, term: entry.term });
  noteWrite(state, token);
}

/** A write has completed, so the leader's own copies of those entries now count. */
export function onOwnEntriesDurable(
  rules: RaftRules,
  state: RaftState,
  token: number,
  effects: RaftEffects,
): void {
  let durable = 0;
  const { persisting } = state;
  while (persisting.length > 0 && (persisting[0]?.token ?? Infinity) <= token) {
    const written = persisting.shift();
    // Skip an entry that was overwritten while the write was in progress.
    if (written !== undefined && state.log.termAt(written.index) === written.term) {
      durable = written.index;
    }
  }
  if (durable > 0 && state.role === 'leader') countOwnCopy(rules, state, durable, effects);
}

function countOwnCopy(
  rules: RaftRules,
  state: RaftState,
  index: number,
  effects: RaftEffects,
): void {
  const own = state.progress[effects.self];
  if (own === undefined) return;
  own.matchIndex = Math.max(own.matchIndex, index);
  noteReached(state.progress, effects.self, own.matchIndex);
  own.nextIndex = own.matchIndex + 1;
  advanceCommitIndex(rules, state, effects);
}

/** Figure 2, leaders: send every follower what it lacks. */
export function broadcastAppendEntries(
  rules: RaftRules,
  state: RaftState,
  effects: RaftEffects,
): void {
  const members = membersOf(configurationOf(state));
  for (let i = 0; i < members.length; i++) {
    const server = members[i] as NodeId;
    // A snapshot is sent one chunk at a time, each after the previous one is acknowledged.
    const isTakingSnapshot = (state.progress[server]?.snapshot ?? null) !== null;
    if (server === effects.self || isTakingSnapshot) continue;
    sendAppendEntries(rules, state, server, effects);
  }
}

export function restartHeartbeatTimer(state: RaftState, effects: RaftEffects): void {
  const { heartbeatMs } = optionsOf(state);
  effects.setTimer('heartbeat', heartbeatMs, heartbeatMs);
}

/** Figure 2, leaders: sends an empty AppendEntries to every member and restarts the timer. */
export function sendHeartbeats(rules: RaftRules, state: RaftState, effects: RaftEffects): void {
  restartHeartbeatTimer(state, effects);
  const round = beginRound(rules, state, effects);
  const members = membersOf(configurationOf(state));
  for (let i = 0; i < members.length; i++) {
    const server = members[i] as NodeId;
    if (server === effects.self) continue;
    const progress = state.progress[server];
    if (progress !== undefined) earnProbe(progress);
    const matchIndex = progress?.matchIndex ?? 0;
    // Use matchIndex (or 0 if that is compacted), so that the follower cannot reject it.
    const prevLogIndex = state.log.termAt(matchIndex) < 0 ? 0 : matchIndex;
    const heartbeat: AppendEntries = {
      type: 'AppendEntries',
      term: state.currentTerm,
      leaderId: effects.self,
      prevLogIndex,
      prevLogTerm: prevLogIndex === 0 ? 0 : state.log.termAt(prevLogIndex),
      entries: [],
      leaderCommit: state.commitIndex,
    };
    effects.send(server, attachRound(heartbeat, round));
  }
}

/** Sends what the follower lacks; a snapshot when the log no longer has it (§7). */
export function sendAppendEntries(
  rules: RaftRules,
  state: RaftState,
  to: NodeId,
  effects: RaftEffects,
): void {
  const progress = state.progress[to];
  if (progress === undefined || !rules.mayReplicateTo(state, to)) return;
  const options = optionsOf(state);
  const flow = ensureFlow(progress, options);
  if (flow !== null && flow.isPaused) return;
  if (rules.needsSnapshot(state.log, progress.nextIndex)) {
    if (flow !== null) probeFrom(progress, flow, progress.nextIndex);
    sendSnapshot(state, to, progress, effects);
    return;
  }
  const prevLogIndex = progress.nextIndex - 1;
  const hasEntries = flow === null || hasRoom(flow, options);
  const last = hasEntries ? prevLogIndex + options.maxEntriesPerAppend : prevLogIndex;
  const entries = state.log.slice(progress.nextIndex, last);
  // Pipelining: advance nextIndex optimistically. A rejection moves it back.
  if (flow === null) progress.nextIndex += entries.length;
  else noteSent(progress, flow, entries, options);
  effects.send(to, {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: effects.self,
    prevLogIndex,
    prevLogTerm: state.log.termAt(prevLogIndex),
    entries,
    leaderCommit: state.commitIndex,
  });
}

/** Figure 2, leaders: on success, record the match and commit. On rejection, back up and retry. */
export function onAppendEntriesReply(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  reply: AppendEntriesReply,
  effects: RaftEffects,
): void {
  if (adoptNewerTerm(rules, state, reply.term, effects)) {
    effects.persist();
    return;
  }
  const progress = state.progress[from];
  if (state.role !== 'leader' || progress === undefined) return;
  if (!rules.countsAppendReply(state, reply.term)) return;
  recordRoundReply(rules, state, from, reply, effects);
  noteResponse(state, from, progress, effects);
  if (reply.success) onSuccess(rules, state, from, progress, reply, effects);
  else onRefusal(rules, state, from, progress, reply, effects);
}

/** CheckQuorum and the promotion of a learner need to know that a server is alive. */
export function noteResponse(
  state: RaftState,
  from: NodeId,
  progress: Progress,
  effects: RaftEffects,
): void {
  progress.active = true;
  if (configurationOf(state).learners.includes(from)) progress.respondedAt = effects.now();
}

function onSuccess(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  progress: Progress,
  reply: AppendEntriesReply,
  effects: RaftEffects,
): void {
  const before = progress.matchIndex;
  progress.matchIndex = rules.newMatchIndex(progress, reply);
  noteReached(state.progress, from, progress.matchIndex);
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
  const flow = ensureFlow(progress, optionsOf(state));
  if (progress.matchIndex > before) {
    progress.snapshot = null;
    earnAppends(progress, progress.matchIndex - before);
    if (flow !== null) noteMatch(progress, flow);
    // Most acknowledgements arrive after the entry is already committed.
    if (progress.matchIndex > state.commitIndex) advanceCommitIndex(rules, state, effects);
  }
  if (state.role !== 'leader') return;
  // Send immediately if there are unsent entries. A reply that shows no progress (or index 0)
  // answers a heartbeat. In that case unacknowledged entries may have been lost, so probe the
  // follower's log.
  const isBehind = progress.matchIndex < state.log.lastIndex;
  const isHeartbeat = reply.matchIndex === before || reply.matchIndex === 0;
  const hasUnsent = progress.nextIndex <= state.log.lastIndex && flow?.isPaused !== true;
  const isDue = hasUnsent || (isBehind && isHeartbeat);
  if (isDue && !mayFollowUp(progress, before, hasUnsent)) return;
  if (isHeartbeat && flow !== null) flow.isPaused = false;
  if (isDue) sendAppendEntries(rules, state, from, effects);
  // Fill the window.
  if (flow === null || !rules.mayReplicateTo(state, from)) return;
  while (isOpen(flow) && progress.nextIndex <= state.log.lastIndex) {
    sendAppendEntries(rules, state, from, effects);
  }
}

/** Whether an acknowledgement may cause another message. `before` is the matchIndex before it. */
export function mayFollowUp(progress: Progress, before: number, hasUnsent: boolean): boolean {
  if (progress.matchIndex > before) return true;
  return hasUnsent && progress.snapshot === null ? mayAppend(progress) : mayProbe(progress);
}

function onRefusal(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  progress: Progress,
  reply: AppendEntriesReply,
  effects: RaftEffects,
): void {
  const flow = ensureFlow(progress, optionsOf(state));
  if (flow !== null && !answersProbe(progress, flow, reply)) return;
  const next = rules.nextAfterRefusal(state, progress, reply);
  // While a snapshot is being sent, rejections refer to requests that it makes obsolete.
  if (next >= progress.nextIndex || progress.snapshot !== null) return;
  if (!mayGoBack(progress, next)) return;
  progress.nextIndex = next;
  if (flow !== null) probeFrom(progress, flow, next);
  sendAppendEntries(rules, state, from, effects);
}
