/** The searches for one bug. `bundle.ts` bundles this file with the sources of any checkout. */
import { changed, subject, type ProtocolModule } from '../../../sim/load/run/index.ts';
import { searchFor } from '../../../sim/pipeline/target.ts';
import { earlyWarningsOf, setting } from '../../../sim/scenario/index.ts';
import { runBatch, type Found, type Portfolio, type Search } from '../../../sim/search/index.ts';

export interface Plan {
  readonly seeds: readonly string[];
  /** Processor time for each search. */
  readonly limitMs: number;
  /** Repeats each search without the strategy that found the bug. */
  readonly leavesOut: boolean;
}

interface Searched {
  /** Null: the time did not suffice. */
  readonly finder: string | null;
  readonly ms: number;
  readonly runs: number;
}

export interface Trial extends Searched {
  readonly withoutFinder?: Searched;
}

/** @public The bundle calls this. Early warnings are skipped, so only harm counts. */
export function trialsOf(scenario: string, plan: Plan, module?: ProtocolModule): Trial[] {
  const written = subject(scenario, module);
  const skip = earlyWarningsOf(written.prepare('1').entry);
  const harmOnly = skip.length === 0 ? written : changed(written, setting({ skip }));
  const trials: Trial[] = [];
  for (const seed of plan.seeds) {
    const search = searchFor({ subject: harmOnly, seed });
    const whole = timed(search, plan.limitMs);
    if (plan.leavesOut && whole.finder !== null) {
      const portfolio = without(search.portfolio, whole.finder);
      const withoutFinder = portfolio.shares.some(({ weight }) => weight > 0)
        ? timed({ ...search, portfolio }, plan.limitMs)
        : { finder: null, ms: plan.limitMs, runs: 0 };
      trials.push({ ...whole, withoutFinder });
    } else {
      trials.push(whole);
      // A miss costs the most time, and says nothing about any strategy.
      if (plan.leavesOut) break;
    }
  }
  return trials;
}

export function timed(search: Search, limitMs: number): Searched {
  const since = process.cpuUsage();
  const playing = runBatch(search, 0, Infinity);
  for (let ms = 0; ;) {
    const { done, value } = playing.next(ms < limitMs);
    const { user, system } = process.cpuUsage(since);
    ms = Math.round((user + system) / 1000);
    if (done !== true) continue;
    // Another checkout may have another name for the field `strategy`.
    const { strategy: finder = 'unknown' }: Partial<Found> = value.found ?? {};
    return { finder: value.found === null ? null : finder, ms, runs: value.runs };
  }
}

export function without({ shares }: Portfolio, name: string): Portfolio {
  return {
    name: `without ${name}`,
    shares: shares.filter(({ strategy }) => strategy.name !== name),
  };
}
