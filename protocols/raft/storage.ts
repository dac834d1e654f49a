/**
 * Asynchronous storage writes, as in etcd/raft (doc.go, "Usage with Asynchronous Storage Writes"):
 * appending and applying are separate events, and the server keeps processing messages meanwhile.
 * Entries are acknowledged as they become durable.
 */
import type { AppendEntriesReply, RaftEffects } from './messages.ts';
import type { RaftRules } from './rules.ts';
import type { RaftState, Storage } from './state.ts';
import type { NodeId } from '../../sim/engine/index.ts';

/** When a server starts, its whole log is on disk. */
export function initialStorage(isAsync: boolean, lastIndex: number): Storage | null {
  return isAsync ? { stableIndex: lastIndex, writing: [], acknowledgements: [] } : null;
}

/** Records a truncation after `kept`. Earlier writes no longer cover the indices beyond it. */
export function noteTruncation(rules: RaftRules, state: RaftState, kept: number): void {
  const { storage } = state;
  if (storage === null) return;
  storage.stableIndex = Math.min(storage.stableIndex, kept);
  storage.writing = storage.writing.map(({ token, index }) => ({
    token,
    index: rules.writtenAfterCut(index, kept),
  }));
}

/** Records a pending write of the current log. */
export function noteWrite({ storage, log }: RaftState, token: number): void {
  if (storage === null) return;
  storage.writing = [...storage.writing, { token, index: log.lastIndex }];
}

/** Delays all following messages until the whole log is durable. */
export function waitForDisk(state: RaftState, effects: RaftEffects): void {
  const { storage } = state;
  if (storage !== null && storage.writing.length > 0) noteWrite(state, effects.persist());
}

/** A write has completed. Sends the acknowledgements that waited for it. */
export function onLogDurable(state: RaftState, token: number, effects: RaftEffects): void {
  const { storage } = state;
  if (storage === null || (storage.writing[0]?.token ?? Infinity) > token) return;
  for (const { token: written, index } of storage.writing) {
    if (written <= token) storage.stableIndex = Math.max(storage.stableIndex, index);
  }
  storage.writing = storage.writing.filter((write) => write.token > token);
  const { acknowledgements } = storage;
  storage.acknowledgements = acknowledgements.filter(({ reply }) => !isStable(storage, reply));
  for (const { to, reply } of acknowledgements) {
    // Drop acknowledgements to the leader of an earlier term.
    if (reply.term === state.currentTerm && isStable(storage, reply)) effects.send(to, reply);
  }
}

/** Sends an acknowledgement as soon as the entries that it covers are durable. */
export function acknowledge(
  state: RaftState,
  to: NodeId,
  reply: AppendEntriesReply,
  effects: RaftEffects,
): void {
  const { storage } = state;
  if (storage === null || isStable(storage, reply)) {
    effects.send(to, reply);
  } else if (!isRedundant(storage, reply)) {
    storage.acknowledgements = [...storage.acknowledgements, { to, reply }];
  }
}

/**
 * Whether a waiting acknowledgement says the same. The leader would take the second for the answer
 * to a heartbeat, and probe again. Under load, each heartbeat would start an endless exchange.
 */
function isRedundant({ acknowledgements }: Storage, reply: AppendEntriesReply): boolean {
  if (reply.round !== undefined) return false;
  return acknowledgements.some(
    ({ reply: waiting }) => waiting.term === reply.term && waiting.matchIndex === reply.matchIndex,
  );
}

function isStable({ stableIndex }: Storage, { matchIndex }: AppendEntriesReply): boolean {
  return matchIndex <= stableIndex;
}
