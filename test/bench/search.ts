/** The speed of each strategy. `schism mutants` measures how soon they find bugs. */
import { explore, only, strategies } from '../../sim/search/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';

const EVENTS = 200_000;

/** The rates include world copies, probes and abstract states. */
export function searchBench(): Record<string, unknown> {
  const rows = strategies.map((strategy) => {
    const before = process.cpuUsage();
    const { events, runs } = explore(raftSearch({ portfolio: only(strategy) }), { events: EVENTS });
    const { user, system } = process.cpuUsage(before);
    const seconds = (user + system) / 1e6;
    const rates = {
      events_per_cpu_second: Math.round(events / seconds),
      runs_per_cpu_second: Math.round(runs / seconds),
    };
    return [strategy.name, rates] as const;
  });
  return Object.fromEntries(rows);
}
