/** Forwarding does not feed on its own replies. */
import { Paced, type Shipping } from '../../../invariants/index.ts';
import type { Invariant } from '../../../sim/engine/index.ts';
import type { ChainMessage } from '../messages.ts';
import { stateOf } from './servers.ts';

const shipping: Shipping = {
  heartbeat: 'alive',
  epochOf: (world, node) => stateOf(world, node)?.configuration.epoch ?? null,
  matchOf(world, server, other) {
    const state = stateOf(world, server);
    if (state === null) return undefined;
    const { chain, joining } = state.configuration;
    const place = chain.indexOf(state.self);
    const isSuccessor = place >= 0 && (chain[place + 1] ?? joining) === world.nodeIds[other];
    return isSuccessor ? state.match : undefined;
  },
  partIn(payload) {
    const message = payload as ChainMessage | null;
    if (message?.type !== 'Forward') return null;
    return { after: message.previousIndex, entries: message.entries.length };
  },
};

export const boundedResends: Invariant = {
  id: 'chain-replication/bounded-resends',
  kind: 'always',
  title: 'replies that show no progress cause no flood of messages',
  source: "RFC 1123, §4.2.3.1 (the Sorcerer's Apprentice)",
  create: () => new Paced(shipping),
};
