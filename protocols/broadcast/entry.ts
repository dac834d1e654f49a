/** What a scenario may say of broadcast: options, invariants, mutants. */
import { z } from 'zod';
import { causalOrder, fifoOrder, totalOrder } from './invariants/order.ts';
import { frugal, reachesAll } from './invariants/spread.ts';
import { broadcastMutants, mutatedBroadcast } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const broadcastOptions = z
  .strictObject({
    order: z
      .enum(['none', 'fifo', 'causal', 'total'], {
        error: 'expected none, fifo, causal or total',
      })
      .optional()
      .describe('In which order posts are delivered. Default: causal.'),
    spread: z
      .enum(['direct', 'flood', 'tree'], { error: 'expected direct, flood or tree' })
      .default('direct')
      .describe(
        'Who tells whom: the author everybody, everybody everybody, or neighbours in a tree.',
      ),
  })
  .describe('Options of broadcast.');

export const broadcastEntry: ProtocolEntry = {
  name: 'broadcast',
  description: 'Posts to all, in FIFO, causal or total order, told directly, by flood or by tree.',
  create: (mutants) => erase(mutatedBroadcast(mutants)),
  optionsSchema: broadcastOptions,
  options(written, _facts, mutants) {
    const { order, spread } = broadcastOptions.parse(written);
    const needed = broadcastMutants.find(({ id }) => mutants.includes(id))?.order;
    return Object.freeze({ order: order ?? needed ?? 'causal', spread });
  },
  consistency: 'nothing',
  searchRequests: () => [{ type: 'post', text: 'news' }],
  invariants: [fifoOrder, causalOrder],
  waives({ order }) {
    if (order === 'none') return [fifoOrder.id, causalOrder.id];
    return order === 'fifo' ? [causalOrder.id] : [];
  },
  unpromised: [totalOrder, reachesAll, frugal],
  mutants: broadcastMutants.map((mutant) => mutantEntry('broadcast', mutant)),
};
