/** Row operations: snapshot reads, prewrites, commits and rollbacks. PD §2.2. */
import { merged, type NodeId } from '../../../sim/engine/index.ts';
import type {
  Check,
  CommitKey,
  Fate,
  Get,
  PercolatorEffects,
  Prewrite,
  Rollback,
  Timestamp,
} from './messages.ts';
import * as say from './notes.ts';
import type { PercolatorRules } from './rules.ts';
import { ensureTickTimer, rowOf, type PercolatorState, type Row } from './state.ts';

export function onGet(
  rules: PercolatorRules,
  state: PercolatorState,
  from: NodeId,
  { id, key, at }: Get,
  effects: PercolatorEffects,
): void {
  const { lock, versions } = rowOf(state, key);
  if (lock !== null && rules.hidesSnapshot(lock, at)) {
    const isKnown = state.waiting.some((one) => one.id === id && one.key === key);
    if (!isKnown) state.waiting.push({ from, id, key, at });
    check(state, key, effects);
    ensureTickTimer(state, effects);
    return;
  }
  const version = versions.findLast(({ commit }) => commit <= at);
  effects.send(from, { type: 'GetReply', id, key, value: version?.value ?? null });
}

export function onPrewrite(
  rules: PercolatorRules,
  state: PercolatorState,
  from: NodeId,
  { id, key, value, keeps, start, primary }: Prewrite,
  effects: PercolatorEffects,
): void {
  const row = rowOf(state, key);
  const isMine = row.lock?.start === start;
  const isFree = row.lock === null && !row.rolledBack.includes(start);
  const locked = isMine || (isFree && !rules.isOutdated(row, start));
  if (locked && !isMine) {
    const sinceMs = effects.now();
    state.rows.set(key, merged(row, { lock: { start, primary, value, keeps, sinceMs } }));
    effects.persist();
  } else if (!locked) {
    const kind = keeps ? 'read-conflict' : 'write-conflict';
    effects.note?.(kind, say.refusesLock(row, key, start, keeps));
    check(state, key, effects);
  }
  effects.send(from, { type: 'PrewriteReply', id, key, locked });
}

export function onCommitKey(
  rules: PercolatorRules,
  state: PercolatorState,
  from: NodeId,
  { id, key, start, commit }: CommitKey,
  effects: PercolatorEffects,
): void {
  const row = rowOf(state, key);
  const isDone = versionOf(row.versions, start) !== undefined;
  const mayCommit = row.lock?.start === start || !rules.commitNeedsLock;
  if (!isDone && mayCommit) settle(rules, state, key, start, commit, effects);
  const committed = isDone || mayCommit;
  effects.send(from, { type: 'CommitReply', id, key, committed });
}

export function onRollback(
  rules: PercolatorRules,
  state: PercolatorState,
  { key, start }: Rollback,
  effects: PercolatorEffects,
): void {
  const { versions, rolledBack } = rowOf(state, key);
  const isDone = rolledBack.includes(start) || versionOf(versions, start) !== undefined;
  if (!isDone) settle(rules, state, key, start, 0, effects);
}

/** What a transaction has committed. A frozen list is slow to search, but fast to copy. */
function versionOf(
  versions: Row['versions'],
  start: Timestamp,
): Row['versions'][number] | undefined {
  return [...versions].findLast((version) => version.start === start);
}

/** Releases a lock, committing a version or rolling back (commit 0). Then serves waiting reads. */
function settle(
  rules: PercolatorRules,
  state: PercolatorState,
  key: string,
  start: Timestamp,
  commit: Timestamp,
  effects: PercolatorEffects,
): void {
  const row = rowOf(state, key);
  const isMine = row.lock?.start === start;
  const lock = isMine ? null : row.lock;
  if (commit === 0) {
    state.rows.set(key, merged(row, { lock, rolledBack: [...row.rolledBack, start] }));
  } else {
    const before = row.versions[row.versions.length - 1]?.value ?? null;
    const value = isMine && row.lock !== null && !row.lock.keeps ? row.lock.value : before;
    // Frozen here, so that the table need not visit every older version.
    const version = Object.freeze({ start, commit, value });
    state.rows.set(key, merged(row, { lock, versions: Object.freeze([...row.versions, version]) }));
    effects.log({ event: 'commit_applied', context: { key, start, commit } });
  }
  effects.persist();
  const ready = state.waiting.filter((one) => one.key === key);
  state.waiting = state.waiting.filter((one) => one.key !== key);
  for (const { from, id, at } of ready) {
    onGet(rules, state, from, { type: 'Get', id, key, at }, effects);
  }
}

/** Asks a blocking lock's primary for its transaction's outcome. */
export function check(state: PercolatorState, key: string, effects: PercolatorEffects): void {
  const { lock } = rowOf(state, key);
  if (lock === null) return;
  const { start, primary } = lock;
  effects.send(primary.node, { type: 'Check', key: primary.key, start, isOwn: false });
}

/** PD §2.2: a primary lock that is too old is rolled back, which lets the others roll back. */
export function onCheck(
  rules: PercolatorRules,
  state: PercolatorState,
  from: NodeId,
  { key, start, isOwn }: Check,
  effects: PercolatorEffects,
): void {
  const { lock, versions } = rowOf(state, key);
  const version = versionOf(versions, start);
  if (version === undefined && lock?.start === start) {
    const isOld = rules.isExpired(effects.now() - lock.sinceMs, state.options.lockTtlMs);
    if (!isOld && !isOwn) return;
    effects.note?.(isOwn ? 'lock-abandoned' : 'lock-expired', say.rollsBack(key, start, isOwn));
  }
  if (version === undefined) onRollback(rules, state, { type: 'Rollback', key, start }, effects);
  effects.send(from, { type: 'Fate', start, commit: version?.commit ?? 0 });
}

/** Resolves all of a transaction's locks on this node the same way as its primary. */
export function applyFate(
  rules: PercolatorRules,
  state: PercolatorState,
  { start, commit }: Fate,
  effects: PercolatorEffects,
): void {
  // Copy the rows first, because settling changes them.
  const rows = Array.from(state.rows.entries());
  for (const [key, { lock }] of rows) {
    if (lock?.start !== start) continue;
    effects.note?.(commit > 0 ? 'roll-forward' : 'roll-back', say.resolves(key, start, commit));
    settle(rules, state, key, start, commit, effects);
  }
}
