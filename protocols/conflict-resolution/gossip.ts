/**
 * Gossip (Demers et al., Epidemic algorithms, PODC 1987). A replica periodically sends a peer its
 * whole state, or all changes that the peer has not acknowledged (Almeida et al. 2018, §6, "causal
 * delta-merging"). Changes are sent in order, so the receiver never has a gap.
 */
import { deepFreeze, type NodeId } from '../../sim/engine/index.ts';
import { randomPeer } from '../common/index.ts';
import { receiveClock } from './hybrid-clock.ts';
import type { ConflictEffects, Deltas, KeyedItem, Whole } from './messages.ts';
import type { ConflictRules } from './rules.ts';
import { itemOf, storeItem, type ConflictState } from './state.ts';
import { canonicalText } from './types/canonical.ts';
import { areConcurrent, join } from './vectors.ts';

export function restartGossip({ options }: ConflictState, effects: ConflictEffects): void {
  effects.setTimer('gossip', options.gossipMs, options.gossipMs);
}

export function onGossipTimer(
  rules: ConflictRules,
  state: ConflictState,
  effects: ConflictEffects,
): void {
  if (rules.forgetsTombstones) forgetTombstones(rules, state, effects);
  const peer = randomPeer(state.nodes, effects);
  if (peer !== undefined) gossipTo(state, peer, effects);
  restartGossip(state, effects);
}

/** Merges received items, and acknowledges them once they are on disk. */
export function onGossip(
  rules: ConflictRules,
  state: ConflictState,
  from: NodeId,
  { items, clock, upTo }: Whole | Deltas,
  effects: ConflictEffects,
): void {
  const nowUs = Math.round(effects.now() * 1000);
  state.clock = receiveClock(state.options.clock, state.clock, clock, nowUs);
  let isChanged = false;
  for (const item of items) isChanged = merge(rules, state, item, effects) || isChanged;
  if (isChanged) effects.persist();
  if (state.options.gossip === 'delta') effects.send(from, { type: 'Acknowledge', upTo });
}

export function onAcknowledge(state: ConflictState, from: NodeId, upTo: number): void {
  // Ignore an acknowledgement of changes that were lost with this node's disk.
  if (upTo > state.lastChange) return;
  state.acknowledged[from] = Math.max(state.acknowledged[from] ?? 0, upTo);
}

function gossipTo(state: ConflictState, peer: NodeId, effects: ConflictEffects): void {
  const { clock, changes, lastChange, acknowledged } = state;
  const from = acknowledged[peer];
  const isKept = from !== undefined && from + 1 >= (changes[0]?.number ?? lastChange + 1);
  if (state.options.gossip === 'delta' && isKept) {
    if (from === lastChange) return;
    const items = changes.filter(({ number }) => number > from).map(withoutNumber);
    effects.send(peer, { type: 'Deltas', items, clock, upTo: lastChange });
    return;
  }
  const entries = state.items.entries().sort(([a], [b]) => (a < b ? -1 : 1));
  if (entries.length === 0) return;
  const items = entries.map(([key, item]) => ({ key, ...item }));
  // Freeze the message, because it is large and frozen objects are hashed only once.
  effects.send(peer, deepFreeze<Whole>({ type: 'Whole', items, clock, upTo: lastChange }));
}

/** Returns true if the merge changed anything. */
function merge(
  rules: ConflictRules,
  state: ConflictState,
  { key, state: theirs, updates: known }: KeyedItem,
  effects: ConflictEffects,
): boolean {
  const { type } = state.options;
  const arriving = { state: theirs, updates: known };
  const own = itemOf(rules, state, key);
  const merged = rules.merges(rules.types[type], own.state, arriving.state);
  const updates = join(own.updates, arriving.updates);
  const isOld =
    updates === own.updates &&
    (merged === own.state || canonicalText(merged) === canonicalText(own.state));
  if (isOld) return false;
  if (areConcurrent(own.updates, arriving.updates)) {
    state.conflicts++;
    const strategy = type === 'lww-register' ? 'LWW' : type;
    effects.log({ event: 'conflict_resolved', context: { key, strategy } });
  }
  storeItem(state, key, { state: merged, updates }, arriving);
  return true;
}

/** The bug of garbage collection by age: a tombstone is dropped before all replicas have it. */
function forgetTombstones(
  rules: ConflictRules,
  state: ConflictState,
  effects: ConflictEffects,
): void {
  const type = rules.types[state.options.type];
  let isChanged = false;
  for (const [key, item] of state.items.entries()) {
    if (type.value(item.state) !== null) continue;
    state.items.delete(key);
    isChanged = true;
  }
  if (isChanged) effects.persist();
}

function withoutNumber({ key, state, updates }: KeyedItem): KeyedItem {
  return { key, state, updates };
}
