/**
 * Flow control: dissertation §10.2.2 (pipelining), as in etcd/raft (tracker/progress.go,
 * inflights.go). The leader probes a follower with one message at a time until their logs match,
 * then keeps a window of messages in flight. The third state, sending a snapshot, is
 * `progress.snapshot`.
 */
import type { AppendEntriesReply, Entry } from './messages.ts';
import { optionsOf, type RaftOptions } from './options.ts';
import type { RaftRules } from './rules.ts';
import type { Flow, Progress, RaftState } from './state.ts';

/**
 * Returns a follower's flow control state, created on first use, or null if flow control is off.
 */
export function ensureFlow(progress: Progress, { maxInflight }: RaftOptions): Flow | null {
  if (maxInflight === 0) return null;
  progress.flow ??= { mode: 'probe', isPaused: false, inflight: [] };
  return progress.flow;
}

/** Whether the window has room for entries. If not, messages are sent without entries. */
export function hasRoom({ inflight }: Flow, options: RaftOptions): boolean {
  const { maxInflight, maxInflightBytes } = options;
  if (inflight.length >= maxInflight) return false;
  const bytes = inflight.reduce((sum, message) => sum + message.bytes, 0);
  return maxInflightBytes === 0 || inflight.length === 0 || bytes < maxInflightBytes;
}

/** Whether more can be sent now: probing is over and the window is not full. */
export function isOpen({ mode, isPaused }: Flow): boolean {
  return mode === 'replicate' && !isPaused;
}

/** Records a sent message. A probe does not advance nextIndex, because it may be resent. */
export function noteSent(
  progress: Progress,
  flow: Flow,
  entries: readonly Entry[],
  options: RaftOptions,
): void {
  if (flow.mode === 'probe') {
    flow.isPaused = true;
    return;
  }
  if (entries.length > 0) {
    progress.nextIndex += entries.length;
    const message = { lastIndex: progress.nextIndex - 1, bytes: sizeOf(entries) };
    flow.inflight = [...flow.inflight, message];
  }
  flow.isPaused = !hasRoom(flow, options);
}

/** Records an acknowledgement up to matchIndex, which also ends probing. */
export function noteMatch(progress: Progress, flow: Flow): void {
  if (flow.mode === 'probe') {
    flow.mode = 'replicate';
    flow.inflight = [];
    progress.nextIndex = progress.matchIndex + 1;
  }
  flow.inflight = flow.inflight.filter(({ lastIndex }) => lastIndex > progress.matchIndex);
  flow.isPaused = false;
}

/** Returns to probing, after a rejection or a completed snapshot. */
export function probeFrom(progress: Progress, flow: Flow, nextIndex: number): void {
  progress.nextIndex = nextIndex;
  flow.mode = 'probe';
  flow.isPaused = false;
  flow.inflight = [];
}

/** While probing, a rejection of any other message than the probe is stale. */
export function answersProbe(
  { nextIndex }: Progress,
  flow: Flow,
  reply: AppendEntriesReply,
): boolean {
  return flow.mode !== 'probe' || reply.prevLogIndex === nextIndex - 1;
}

/** Whether the uncommitted entries have reached the limit at which a leader rejects requests. */
export function isFull(rules: RaftRules, state: RaftState): boolean {
  const { maxUncommittedBytes } = optionsOf(state);
  if (maxUncommittedBytes === 0) return false;
  const { log } = state;
  return sizeOf(log.slice(rules.firstUncommitted(state), log.lastIndex)) >= maxUncommittedBytes;
}

function sizeOf(entries: readonly Entry[]): number {
  return entries.reduce(
    (sum, { request }) => sum + JSON.stringify(request?.command ?? {}).length,
    0,
  );
}
