/**
 * Shipping the log from the primary to its backups, in order and without gaps. The shared `Log`
 * class calls an epoch a term, so `entry.term` and `log.termAt` are epochs here.
 */
import { earnAppends, earnProbe, mayAppend, mayGoBack, noteReached } from '../common/index.ts';
import type { NodeId, WriteToken } from '../../sim/engine/index.ts';
import { advanceCommitIndex, apply, rewind } from './commit.ts';
import type { Acknowledge, Entry, Missing, Replicate, ReplicationEffects } from './messages.ts';
import * as say from './notes.ts';
import type { ReplicationRules } from './rules.ts';
import { becomeBackup, restartFailoverTimer, type ReplicationState } from './state.ts';

/**
 * Appends an entry and starts writing it to disk. `persist` is a barrier: the engine holds this
 * node's later messages until the write completes, so no backup receives the entry earlier. The
 * primary's own copy counts towards a commit only after `onPersisted`.
 */
export function append(state: ReplicationState, entry: Entry, effects: ReplicationEffects): number {
  state.log.append(entry);
  const index = state.log.lastIndex;
  state.writes.push({ token: effects.persist(), index });
  return index;
}

export function onPersisted(
  rules: ReplicationRules,
  state: ReplicationState,
  token: WriteToken,
  effects: ReplicationEffects,
): void {
  if (state.role !== 'primary') return;
  for (const write of state.writes) if (write.token <= token) state.stored = write.index;
  state.writes = state.writes.filter((write) => write.token > token);
  advanceCommitIndex(rules, state, effects);
}

/** Sends each backup the entries that it has not been sent yet. */
export function ship(state: ReplicationState, effects: ReplicationEffects): void {
  for (const [node, progress] of Object.entries(state.progress)) {
    if (progress.next <= state.log.lastIndex) send(state, node, progress.next, effects);
  }
}

/** Sends a heartbeat to up-to-date backups, and resends missing entries to the others. */
export function onHeartbeatTimer(
  rules: ReplicationRules,
  state: ReplicationState,
  effects: ReplicationEffects,
): void {
  if (state.role !== 'primary') return;
  for (const [node, progress] of Object.entries(state.progress)) {
    earnProbe(progress);
    send(state, node, progress.match + 1, effects);
  }
  effects.setTimer('heartbeat', state.options.heartbeatMs, state.options.heartbeatMs);
  const needed = rules.awaited(state.options, state.nodes.length);
  if (effects.note) noteLongWait(state, needed, effects);
}

/** Every write waits for backups. A wait is told once it has lasted for this many heartbeats. */
const LONG_WAIT = 3;

function noteLongWait(state: ReplicationState, needed: number, effects: ReplicationEffects): void {
  const { log, options, waiting, stored } = state;
  const index = waiting[0]?.index;
  if (index === undefined || index > stored) return;
  const waitedMs = effects.now() - (log.at(index)?.request?.stamp ?? 0);
  if (waitedMs < LONG_WAIT * options.heartbeatMs) return;
  effects.note?.('await-backups', say.awaitsBackups(state, index, needed));
}

export function onReplicate(
  rules: ReplicationRules,
  state: ReplicationState,
  from: NodeId,
  message: Replicate,
  effects: ReplicationEffects,
): void {
  const { epoch, previousIndex, previousEpoch, entries } = message;
  if (rules.isFenced(epoch, state.epoch)) {
    effects.note?.(
      'fenced',
      `refuses ${from}'s fencing token, epoch ${epoch}: it is in epoch ${state.epoch}`,
    );
    effects.send(from, { type: 'Stale', epoch: state.epoch });
    return;
  }
  const isNewEpoch = epoch > state.epoch;
  if (isNewEpoch || state.primary !== from) {
    becomeBackup(state, Math.max(epoch, state.epoch), from, effects);
  } else restartFailoverTimer(state, effects);
  const { log } = state;
  if (!rules.followsOn(log.termAt(previousIndex), previousEpoch)) {
    if (isNewEpoch) effects.persist();
    const lastIndex = Math.min(log.lastIndex, previousIndex - 1);
    effects.send(from, { type: 'Missing', epoch, lastIndex });
    return;
  }
  const isChanged = appendEntries(state, previousIndex, entries, effects);
  if (isNewEpoch || isChanged) effects.persist({ barrier: rules.acknowledgementWaitsForDisk });
  const index = previousIndex + entries.length;
  state.committed = Math.max(state.committed, Math.min(message.committed, index));
  apply(rules, state, effects);
  effects.send(from, { type: 'Acknowledge', epoch, index });
}

export function onAcknowledge(
  rules: ReplicationRules,
  state: ReplicationState,
  from: NodeId,
  { epoch, index }: Acknowledge,
  effects: ReplicationEffects,
): void {
  const progress = progressOf(state, from, epoch);
  if (progress === null) return;
  const gained = index - progress.match;
  earnAppends(progress, gained);
  progress.match = Math.max(progress.match, index);
  noteReached(state.progress, from, progress.match);
  progress.next = Math.max(progress.next, index + 1);
  advanceCommitIndex(rules, state, effects);
  if (progress.next > state.log.lastIndex) return;
  if (gained > 0 || mayAppend(progress)) send(state, from, progress.next, effects);
}

/**
 * Handles a backup that lacks the preceding entry. The primary resends from the end of the backup's
 * log, or from one entry earlier than before, and repeats this until the logs match.
 */
export function onMissing(
  state: ReplicationState,
  from: NodeId,
  { epoch, lastIndex }: Missing,
  effects: ReplicationEffects,
): void {
  const progress = progressOf(state, from, epoch);
  if (progress === null) return;
  const next = Math.max(progress.match, lastIndex) + 1;
  // A late refusal may come from a backup that has everything by now.
  if (next > state.log.lastIndex || !mayGoBack(progress, next)) return;
  progress.next = next;
  send(state, from, next, effects);
}

/**
 * Appends new entries, replacing conflicting ones from an earlier primary. Returns whether the log
 * has changed.
 */
function appendEntries(
  state: ReplicationState,
  previous: number,
  entries: readonly Entry[],
  effects: ReplicationEffects,
): boolean {
  const { log } = state;
  const { version } = log;
  entries.forEach((entry, i) => {
    const index = previous + 1 + i;
    if (log.termAt(index) === entry.term) return;
    if (index <= log.lastIndex) {
      effects.note?.(
        'rollback',
        `rolls back its log from entry ${index}: the primary's differs there`,
      );
      log.truncate(index - 1);
      rewind(state, index - 1);
    }
    log.append(entry);
  });
  return log.version !== version;
}

function send(
  { log, epoch, committed, options, progress }: ReplicationState,
  to: NodeId,
  first: number,
  effects: ReplicationEffects,
): void {
  const entries = log.slice(first, first + options.maxEntries - 1);
  const previousIndex = first - 1;
  const previousEpoch = log.termAt(previousIndex);
  effects.send(to, { type: 'Replicate', epoch, previousIndex, previousEpoch, entries, committed });
  const backup = progress[to];
  if (backup !== undefined) backup.next = Math.max(backup.next, first + entries.length);
}

/** A backup's progress, or null if the reply was meant for another epoch's primary. */
function progressOf(state: ReplicationState, node: NodeId, epoch: number) {
  if (state.role !== 'primary' || epoch !== state.epoch) return null;
  return state.progress[node] ?? null;
}
