/**
 * One search that tells what it would have cost without each strategy. Runs of different strategies
 * do not depend on each other. So a search without a strategy that has found nothing only saves
 * that strategy's work, and one without the finder is the same search, continued.
 */
import { workOf, type Violation } from '../../../sim/engine/index.ts';
import { runBatch, type Portfolio, type Search } from '../../../sim/search/index.ts';
import type { Played, SearchStrategy } from '../../../sim/search/search-strategy.ts';

export interface Trial {
  /** Null: the budget did not suffice. */
  readonly finder: string | null;
  /** The work until the find, or the budget. */
  readonly work: number;
  /** The same without each strategy that had a run. */
  readonly without: Readonly<Record<string, number>>;
}

export interface Bug {
  readonly search: Search;
  /** Default: any violation is the bug. */
  readonly isBug?: (violation: Violation) => boolean;
  /** Runs the asynchronous checks of programs. */
  readonly settle?: () => Promise<void> | null;
}

export async function trialOf({ search, isBug, settle }: Bug, budget: number): Promise<Trial> {
  const spent = new Map<string, number>();
  const finds: { name: string; played: Played; work: number; spent: [string, number][] }[] = [];
  const names = new Set<string>();
  /** Of all strategies but the first finder. */
  let work = 0;
  const note = (name: string, played: Played): Played => {
    const { events, world, violation } = played;
    const cost = Math.ceil(((events || 1) * (workOf(world) || 1)) / (world.counters.events || 1));
    spent.set(name, (spent.get(name) ?? 0) + cost);
    work += cost;
    if (violation === null || isBug?.(violation) === false || work >= budget) return played;
    if (finds.push({ name, played, work, spent: [...spent] }) === 1) work -= spent.get(name) ?? 0;
    return played;
  };
  const portfolio = mapped(search.portfolio, (strategy) => {
    names.add(strategy.name);
    return {
      ...strategy,
      begin(context) {
        const runs = strategy.begin(context);
        return {
          run: (number) => runs.run(number),
          *inSlices(number) {
            // The finder's further runs are not played.
            if (finds[0]?.name === strategy.name) return finds[0].played;
            return note(
              strategy.name,
              runs.inSlices ? yield* runs.inSlices(number) : runs.run(number),
            );
          },
        };
      },
    };
  });
  const playing = runBatch({ ...search, portfolio }, 0, Infinity, () => false);
  const goesOn = () => work < budget && finds.length < Math.min(2, names.size);
  while (playing.next(goesOn()).done !== true) await settle?.();
  const [first, second] = finds;
  const without = (first?.spent ?? [...spent]).map(([name, own]) => {
    if (first === undefined) return [name, budget] as const;
    return [name, name === first.name ? (second?.work ?? budget) : first.work - own] as const;
  });
  const finder = first?.name ?? null;
  return { finder, work: first?.work ?? budget, without: Object.fromEntries(without) };
}

function mapped(
  portfolio: Portfolio,
  change: (strategy: SearchStrategy) => SearchStrategy,
): Portfolio {
  const shares = portfolio.shares.map((share) => ({ ...share, strategy: change(share.strategy) }));
  return { ...portfolio, shares };
}
