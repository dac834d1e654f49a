/** InstallSnapshot RPC: extended Raft paper §7, Figure 13. */
import { deepFreeze, type NodeId } from '../../sim/engine/index.ts';
import { earnAppends, noteReached, Machine, type MachineSnapshot } from '../common/index.ts';
import type { InstallSnapshot, InstallSnapshotReply, RaftEffects } from './messages.ts';
import * as notes from './notes.ts';
import { baseConfiguration, followSnapshot } from './membership/log.ts';
import { ensureFlow, probeFrom } from './flow.ts';
import { followLeader } from './append-entries.ts';
import { mayFollowUp, noteResponse, sendAppendEntries } from './replication.ts';
import type { RaftRules } from './rules.ts';
import { sendSnapshot } from './snapshot.ts';
import { noteTruncation, noteWrite, waitForDisk } from './storage.ts';
import type { RaftState, Snapshot } from './state.ts';
import { adoptNewerTerm } from './terms.ts';
import { optionsOf } from './options.ts';

/** Figure 13, InstallSnapshot RPC, receiver implementation. */
export function onInstallSnapshot(
  rules: RaftRules,
  state: RaftState,
  message: InstallSnapshot,
  effects: RaftEffects,
): void {
  if (message.term < state.currentTerm) {
    effects.note?.(...notes.staleLeader(state, message));
    reply(state, message, 0, false, effects);
    return;
  }
  if (followLeader(rules, state, message.term, message.leaderId, effects)) effects.persist();
  if (!rules.wantsSnapshot(state, message.lastIncludedIndex)) {
    effects.note?.(...notes.snapshotIgnored(state, message));
    state.incoming = null;
    waitForDisk(state, effects);
    reply(state, message, 0, true, effects);
    return;
  }
  const text = acceptChunk(rules, state, message);
  if (text === null) {
    reply(state, message, state.incoming?.text.length ?? 0, false, effects);
    return;
  }
  state.incoming = null;
  install(rules, state, message, JSON.parse(text) as MachineSnapshot, effects);
  noteWrite(state, effects.persist());
  reply(state, message, 0, true, effects);
}

/** Figure 13, 2–4: assembles chunks in order. Returns the full text after the last chunk. */
function acceptChunk(rules: RaftRules, state: RaftState, message: InstallSnapshot): string | null {
  const { lastIncludedIndex, lastIncludedTerm, offset, data, done } = message;
  const { incoming } = state;
  const isSame =
    incoming?.lastIncludedIndex === lastIncludedIndex &&
    incoming.lastIncludedTerm === lastIncludedTerm;
  if (!isSame) state.incoming = { lastIncludedIndex, lastIncludedTerm, text: '' };
  const target = state.incoming;
  // Ignore a duplicated or out-of-order chunk. The reply gives the expected offset.
  if (target === null || !rules.takesPiece(target.text.length, offset)) return null;
  target.text += data;
  return done ? target.text : null;
}

/** Figure 13, 5–8. */
function install(
  rules: RaftRules,
  state: RaftState,
  message: InstallSnapshot,
  machine: MachineSnapshot,
  effects: RaftEffects,
): void {
  const { lastIncludedIndex, lastIncludedTerm, lastConfig = null } = message;
  effects.note?.(...notes.snapshotInstalled(state, message));
  const snapshot = { lastIncludedIndex, lastIncludedTerm, machine, lastConfig };
  state.snapshot = deepFreeze<Snapshot>(snapshot);
  if (rules.keepsSuffix(state.log, lastIncludedIndex, lastIncludedTerm)) {
    state.log.compact(lastIncludedIndex);
  } else {
    noteTruncation(rules, state, lastIncludedIndex);
    state.log.reset(lastIncludedIndex, lastIncludedTerm);
  }
  const base = baseConfiguration(rules, lastConfig, optionsOf(state), effects);
  followSnapshot(state, base);
  state.machine = Machine.restore(state.snapshot.machine);
  state.commitIndex = lastIncludedIndex;
  state.lastApplied = lastIncludedIndex;
}

function reply(
  state: RaftState,
  message: InstallSnapshot,
  nextOffset: number,
  done: boolean,
  effects: RaftEffects,
): void {
  effects.send(message.leaderId, {
    type: 'InstallSnapshotReply',
    term: state.currentTerm,
    lastIncludedIndex: message.lastIncludedIndex,
    nextOffset,
    done,
  });
}

/** The leader continues at the follower's offset. A completed snapshot counts as a match. */
export function onInstallSnapshotReply(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  message: InstallSnapshotReply,
  effects: RaftEffects,
): void {
  if (adoptNewerTerm(rules, state, message.term, effects)) {
    effects.persist();
    return;
  }
  const progress = state.progress[from];
  if (state.role !== 'leader' || progress === undefined) return;
  if (!rules.countsSnapshotReply(state, message.term)) return;
  noteResponse(state, from, progress, effects);
  if (message.done) {
    const before = progress.matchIndex;
    progress.snapshot = null;
    progress.matchIndex = Math.max(progress.matchIndex, message.lastIncludedIndex);
    noteReached(state.progress, from, progress.matchIndex);
    earnAppends(progress, progress.matchIndex - before);
    progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
    const flow = ensureFlow(progress, optionsOf(state));
    if (flow !== null) probeFrom(progress, flow, progress.matchIndex + 1);
    const hasUnsent = progress.nextIndex <= state.log.lastIndex;
    if (hasUnsent && mayFollowUp(progress, before, hasUnsent)) {
      sendAppendEntries(rules, state, from, effects);
    }
    return;
  }
  const { snapshot } = progress;
  // Ignore duplicate acknowledgements; the heartbeat resends a lost chunk. The offset may also
  // decrease, because a restarted follower loses the chunks it had.
  if (snapshot?.lastIncludedIndex !== message.lastIncludedIndex) return;
  if (message.nextOffset === snapshot.offset) return;
  snapshot.offset = message.nextOffset;
  sendSnapshot(state, from, progress, effects);
}
