/**
 * Gossip (Demers et al., Epidemic algorithms, PODC 1987). A replica periodically sends a peer its
 * whole state, or all changes that the peer has not acknowledged (Almeida et al. 2018, §6, "causal
 * delta-merging"). Changes are sent in order, so the receiver never has a gap.
 */
import { isEqual, deepFreeze, type NodeId } from '../../sim/engine/index.ts';
import { randomPeer } from '../common/index.ts';
import { receiveClock } from './hybrid-clock.ts';
import type { ConflictEffects, Deltas, KeyedItem, Whole } from './messages.ts';
import { changedItems, nextPeers } from './neighbours.ts';
import { noteConflict } from './notes.ts';
import type { ConflictRules } from './rules.ts';
import { itemOf, storeItem, type GossipState } from './state.ts';
import { areConcurrent, join, sum } from './vectors.ts';

export function restartGossip({ options }: GossipState, effects: ConflictEffects): void {
  effects.setTimer('gossip', options.gossipMs, options.gossipMs);
}

export function onGossipTimer(
  rules: ConflictRules,
  state: GossipState,
  effects: ConflictEffects,
): void {
  const { overlay } = state;
  const peers = overlay ? nextPeers(overlay, effects) : [randomPeer(state.nodes, effects)];
  for (const peer of peers) {
    if (peer === undefined) continue;
    const message = gossipFor(rules, state, peer);
    if (message === null) continue;
    effects.send(peer, message);
    if (overlay) overlay.unanswered[peer] = (overlay.unanswered[peer] ?? 0) + 1;
  }
  restartGossip(state, effects);
}

/** Merges received items, and acknowledges them once they are on disk. */
export function onGossip(
  rules: ConflictRules,
  state: GossipState,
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

export function onAcknowledge(state: GossipState, from: NodeId, upTo: number): void {
  if (state.overlay) state.overlay.unanswered[from] = 0;
  // Ignore an acknowledgement of changes that were lost with this node's disk.
  if (upTo > state.lastChange) return;
  state.acknowledged[from] = Math.max(state.acknowledged[from] ?? 0, upTo);
}

/** Null if the peer has everything. */
function gossipFor(rules: ConflictRules, state: GossipState, peer: NodeId): Whole | Deltas | null {
  const { clock, changes, lastChange, acknowledged } = state;
  const from = acknowledged[peer];
  const isKept = from !== undefined && from + 1 >= (changes[0]?.number ?? lastChange + 1);
  if (state.options.gossip === 'delta' && isKept) {
    if (from === lastChange) return null;
    const items = state.overlay ? changedItems(rules, state, from) : deltasSince(state, from);
    return { type: 'Deltas', items, clock, upTo: lastChange };
  }
  const entries = state.items.entries().sort(([a], [b]) => (a < b ? -1 : 1));
  if (entries.length === 0) return null;
  const items = entries.map(([key, item]) => ({ key, ...item }));
  // Freeze the message, because it is large and frozen objects are hashed only once.
  return deepFreeze<Whole>({ type: 'Whole', items, clock, upTo: lastChange });
}

/** Returns true if the merge changed anything. */
function merge(
  rules: ConflictRules,
  state: GossipState,
  { key, state: theirs, updates: known, total }: KeyedItem,
  effects: ConflictEffects,
): boolean {
  const { options } = state;
  const type = rules.types[options.type];
  const arriving = { state: theirs, updates: known };
  const own = itemOf(rules, state, key);
  const merged = rules.merges(type, own.state, arriving.state);
  const updates = join(own.updates, arriving.updates);
  if (updates === own.updates && isEqual(merged, own.state)) return false;
  // After the merge this replica has all that the sender had, so any more were unknown to it.
  const isConflict = total === undefined ? areConcurrent(own.updates, known) : sum(updates) > total;
  if (isConflict) {
    state.conflicts++;
    const strategy = options.type === 'lww-register' ? 'LWW' : options.type;
    effects.log({ event: 'conflict_resolved', context: { key, strategy } });
    if (effects.note) {
      noteConflict(effects.note, options, { type, key, own: own.state, arriving: theirs, merged });
    }
  }
  storeItem(state, key, { state: merged, updates }, arriving);
  return true;
}

function deltasSince({ changes }: GossipState, since: number): KeyedItem[] {
  return changes
    .filter(({ number }) => number > since)
    .map(({ key, state, updates }) => ({ key, state, updates }));
}
