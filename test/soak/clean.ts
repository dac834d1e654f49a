/**
 * A long check of the built-in protocols in drawn worlds (test/draw). A part is one draw of one
 * protocol, and its number is the seed.
 */
import { catalogue } from '../../sim/load/registry/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { DEEP, SHORT } from '../draw/play.ts';
import { searchDrawnWorlds } from '../draw/property.ts';
import type { Soak } from './soak.ts';

/** People learn from these three, so they get this many draws for one of each other protocol. */
const MAIN = new Set(['raft', 'multi-paxos', 'pbft']);
const MAIN_SHARE = 4;
/** One draw in this many is deep, and CI ends before it. A prime lets them reach each protocol. */
const DEEP_EVERY = 103;

const turns = [...catalogue.protocols.values()].flatMap((entry) =>
  Array.from({ length: MAIN.has(entry.name) ? MAIN_SHARE : 1 }, () => entry),
);

export const clean: Soak = {
  what: 'drawn worlds of the built-in protocols, each searched for a broken promise',
  amount: 2020,
  parts: (amount) => amount,
  async run(index) {
    const entry = turns[index % turns.length] as ProtocolEntry;
    const effort = index % DEEP_EVERY === DEEP_EVERY - 1 ? DEEP : SHORT;
    const outcome = await searchDrawnWorlds(entry, { seed: index, count: 1, effort });
    const { runs, events, excused, failure } = outcome;
    return {
      done: 1,
      counts: { runs, events, 'violations of what is not promised': excused },
      alarms: failure === null ? [] : [failure],
    };
  },
};
