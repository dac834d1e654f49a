/** Registers broadcast for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { causalOrder, fifoOrder, totalOrder } from './invariants/order.ts';
import { frugal, reachesAll } from './invariants/spread.ts';
import { broadcastMutants, mutatedBroadcast } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';
import type { BroadcastOptions } from './state.ts';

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
      .default('direct')
      .describe(
        'How a post spreads. direct (default): the author sends it to every node. flood: every ' +
          'node forwards it to every node. tree: nodes forward it to their neighbours in a tree.',
      ),
  })
  .describe('Broadcast options.');

export const broadcastEntry: ProtocolEntry = {
  name: 'broadcast',
  description:
    'Broadcast in FIFO, causal or total order, sent directly, by flooding or along a tree.',
  create: (mutants) => erase(mutatedBroadcast(mutants)),
  optionsSchema: broadcastOptions,
  options(written, _facts, mutants) {
    const { order, spread } = broadcastOptions.parse(written);
    const needed = broadcastMutants.find(({ id }) => mutants.includes(id))?.order;
    return Object.freeze({ order: order ?? needed ?? 'causal', spread });
  },
  allToAll: {
    selects: ({ type }, options) =>
      type === 'Post' && (options as BroadcastOptions).spread === 'flood',
  },
  consistency: 'nothing',
  searchRequests: () => [{ type: 'post', text: 'news' }],
  invariants: [fifoOrder, causalOrder],
  waives({ order }) {
    if (order === 'none') return [fifoOrder.id, causalOrder.id];
    return order === 'fifo' ? [causalOrder.id] : [];
  },
  unpromised: [totalOrder, reachesAll, frugal],
  mutants: broadcastMutants.map((mutant) =>
    mutantEntry('broadcast', mutant, { order: mutant.order }),
  ),
};
