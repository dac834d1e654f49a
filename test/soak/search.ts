/** A long check for false alarms: correct Raft with each search strategy. */
import { strategies, explore, only } from '../../sim/search/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';
import type { Soak } from './soak.ts';

const cases = strategies.flatMap((strategy) => [3, 5].map((nodes) => ({ strategy, nodes })));

export const search: Soak = {
  what: 'events of clean Raft for each strategy of the search',
  amount: 20_000_000,
  parts: () => cases.length,
  run(index, amount) {
    const { strategy, nodes } = cases[index] as (typeof cases)[number];
    const searched = raftSearch({ nodes, seed: 'soak', portfolio: only(strategy) });
    const { found, events } = explore(searched, { events: amount / 2 });
    const place = `${strategy.name}, ${nodes} nodes, run ${found?.run}`;
    const alarm = `${place}: ${found?.violation.message}`;
    return { done: events / strategies.length, alarms: found === null ? [] : [alarm] };
  },
};
