/** Log compaction: extended Raft paper §7. Taking snapshots and sending them in chunks. */
import { deepFreeze, type NodeId } from '../../sim/engine/index.ts';
import { configurationAt, forgetCompacted } from './membership/log.ts';
import type { RaftEffects } from './messages.ts';
import type { Progress, RaftState, Snapshot } from './state.ts';
import { optionsOf } from './options.ts';

/** As in etcd, a leader keeps at most this many entries for a follower, which may have failed. */
const MOST_KEPT = 5000;

/** Each server snapshots its applied entries independently. */
export function takeSnapshotIfDue(state: RaftState, effects: RaftEffects): void {
  const { snapshotThreshold, trailingEntries } = optionsOf(state);
  const since = state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0);
  if (snapshotThreshold === 0 || since < snapshotThreshold) return;
  const lastConfig = configurationAt(state, state.lastApplied);
  state.snapshot = deepFreeze<Snapshot>({
    lastIncludedIndex: state.lastApplied,
    lastIncludedTerm: state.log.termAt(state.lastApplied),
    machine: state.machine.snapshot(),
    lastConfig: lastConfig.index === 0 ? null : lastConfig,
  });
  state.log.compact(lastUnneeded(state, state.lastApplied - trailingEntries));
  forgetCompacted(state);
  effects.persist({ barrier: false });
}

/**
 * How far the log can be compacted, at most to `index`. A follower that has needed a snapshot goes
 * on from the log. Under load a distant one would otherwise need one snapshot after another.
 */
function lastUnneeded({ role, progress }: RaftState, index: number): number {
  if (role !== 'leader') return index;
  let last = index;
  for (const follower of Object.values(progress)) {
    if (follower.isCatchingUp === undefined) continue;
    const { snapshot, matchIndex } = follower;
    const reached = snapshot?.lastIncludedIndex ?? matchIndex;
    const isDone = snapshot === null && reached >= index;
    if (isDone || index - reached > MOST_KEPT) delete follower.isCatchingUp;
    else last = Math.min(last, reached);
  }
  return last;
}

/** Sends the next chunk of the current transfer, or starts sending the newest snapshot. */
export function sendSnapshot(
  state: RaftState,
  to: NodeId,
  progress: Progress,
  effects: RaftEffects,
): void {
  if (progress.snapshot === null) {
    if (state.snapshot === null) return;
    const { lastIncludedIndex, lastIncludedTerm, lastConfig, machine } = state.snapshot;
    const text = JSON.stringify(machine);
    progress.snapshot = { lastIncludedIndex, lastIncludedTerm, lastConfig, text, offset: 0 };
    progress.isCatchingUp = true;
  }
  const { lastIncludedIndex, lastIncludedTerm, lastConfig, text, offset } = progress.snapshot;
  const end = offset + optionsOf(state).snapshotChunkSize;
  effects.send(to, {
    type: 'InstallSnapshot',
    term: state.currentTerm,
    leaderId: effects.self,
    lastIncludedIndex,
    lastIncludedTerm,
    ...(lastConfig === null ? {} : { lastConfig }),
    offset,
    data: text.slice(offset, end),
    done: end >= text.length,
  });
}
