/** Registers broadcast for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { deliversAll, integrity } from './invariants/delivery.ts';
import { causalOrder, fifoOrder, totalOrder } from './invariants/order.ts';
import { frugal, reachesAll } from './invariants/spread.ts';
import { broadcastMutants, mutatedBroadcast } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';
import type { BroadcastOptions, Order } from './state.ts';

const broadcastOptions = z
  .strictObject({
    order: z
      .enum(['none', 'fifo', 'causal', 'total'], {
        error: 'expected none, fifo, causal or total',
      })
      .optional()
      .describe('The order in which posts are delivered. Default: causal.'),
    spread: z
      .enum(['direct', 'flood', 'tree'], { error: 'expected direct, flood or tree' })
      .optional()
      .describe(
        'How a post spreads. direct (default): the author sends it to every node. flood: every ' +
          'node forwards it to every node. tree: nodes forward it to their neighbours in a tree.',
      ),
  })
  .describe('Broadcast options.');

const WAIVED: Readonly<Record<Order, readonly string[]>> = {
  none: [fifoOrder.id, causalOrder.id, totalOrder.id],
  fifo: [causalOrder.id, totalOrder.id],
  causal: [totalOrder.id],
  total: [],
};

export const broadcastEntry: ProtocolEntry = {
  name: 'broadcast',
  description:
    'Broadcast in FIFO, causal or total order, sent directly, by flooding or along a tree.',
  create: (mutants) => erase(mutatedBroadcast(mutants)),
  tolerates: TOLERANCES,
  optionsSchema: broadcastOptions,
  options: (written, _facts, mutants) => optionsOf(written, mutants),
  allToAll: {
    selects: ({ type }, options) =>
      type === 'Post' && (options as BroadcastOptions).spread === 'flood',
  },
  consistency: 'nothing',
  searchRequests: () => [{ type: 'post', text: 'news' }],
  invariants: [fifoOrder, causalOrder, totalOrder, integrity],
  unpromised: [reachesAll, frugal, deliversAll],
  promises(written, { nodes }, mutants = []) {
    const { order, spread } = optionsOf(written, mutants);
    const isFrugal = nodes === 1 || (order !== 'total' && (spread !== 'flood' || nodes === 2));
    return {
      // A read returns the delivered posts, and not the value of a key.
      waived: [...WAIVED[order], 'history/exactly-once'],
      idle: nodes === 1 ? [totalOrder.id] : [],
      kept: isFrugal ? [deliversAll.id, frugal.id] : [deliversAll.id],
    };
  },
  mutants: broadcastMutants.map((mutant) =>
    mutantEntry('broadcast', mutant, { order: mutant.order, spread: mutant.spread }),
  ),
};

function optionsOf(
  written: Readonly<Record<string, unknown>>,
  mutants: readonly string[],
): BroadcastOptions {
  const { order, spread } = broadcastOptions.parse(written);
  const needed = broadcastMutants.find(({ id }) => mutants.includes(id));
  return Object.freeze({
    order: order ?? needed?.order ?? 'causal',
    spread: spread ?? needed?.spread ?? 'direct',
  });
}
