/** Shipping does not feed on its own replies. */
import { Paced, type Shipping } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { ReplicationMessage } from '../messages.ts';
import { stateOf } from './cluster.ts';

const shipping: Shipping = {
  heartbeat: 'heartbeat',
  epochOf(world, node) {
    const state = stateOf(world, node);
    return state?.role === 'primary' ? state.epoch : null;
  },
  matchOf: (world, primary, backup) =>
    stateOf(world, primary)?.progress[world.nodeIds[backup] ?? '']?.match,
  partIn(payload) {
    const message = payload as ReplicationMessage | null;
    if (message?.type !== 'Replicate') return null;
    return { after: message.previousIndex, entries: message.entries.length };
  },
};

export const boundedResends: Invariant = {
  id: 'replication/bounded-resends',
  kind: 'always',
  title: 'replies that show no progress cause no flood of messages',
  source: "RFC 1123, §4.2.3.1 (the Sorcerer's Apprentice)",
  create: () => new Paced(shipping),
};
