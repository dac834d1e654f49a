/** Searches whose few runs aim at what a test has lacked. None exceeds the faults of its test. */
import { timed } from '../engine/index.ts';
import type { Search } from './explore.ts';
import { only } from './portfolio.ts';
import type { Scope } from './scope.ts';
import { SearchContext, SHARED_SEED, type SearchStrategy } from './search-strategy.ts';
import { owesProgress } from './strategies/end-run.ts';
import { extraFaults, ownKindsIn } from './strategies/extra-faults.ts';
import { stalls } from './strategies/stalls.ts';
import { timelines } from './strategies/timelines.ts';

export interface Aim {
  readonly search: Search;
  /** If this many runs miss the aim, their seeds are hardly the cause. */
  readonly runs: number;
}

function aim(search: Search, strategy: SearchStrategy, scope: Partial<Scope>, runs: number): Aim {
  return {
    search: { ...search, portfolio: only(strategy), scope: { ...search.scope, ...scope } },
    runs,
  };
}

/** Runs to the end of the scenario, with only its own timeline. They decide, commit and read. */
export function wholeRuns(search: Search): Aim {
  return aim(search, timelines, { faults: {} }, 4);
}

/** More of the test's own search, for what needs several faults. */
export function furtherRuns(search: Search): Aim {
  return { search, runs: 48 };
}

/** Runs with only this kind of fault. Null unless the search draws that kind. */
export function runsWithFault(search: Search, kind: string): Aim | null {
  const own = ownKindsIn(search.scope).filter((one) => one === kind);
  if (own.length > 0) return aim(search, extraFaults, { extraFaults: own }, 24);
  const model = Object.entries(search.scope.faults ?? {}).filter(([name]) => name === kind);
  return model.length > 0
    ? aim(search, timelines, { faults: Object.fromEntries(model) }, 24)
    : null;
}

/** Runs that end in a check of progress. Null if the test allows no such check. */
export function runsWithProgressCheck(search: Search): Aim | null {
  const context = new SearchContext(search.makeWorld, search.scope, SHARED_SEED);
  const mayDelay = context.copy(0, timed).protocol.assumesSynchrony !== true;
  return mayDelay && owesProgress(context) ? aim(search, stalls, {}, 24) : null;
}
