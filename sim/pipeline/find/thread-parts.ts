/** Divides the runs of a search into the parts that threads take. */
import { BLOCK, strategyOf, type Portfolio } from '../../search/index.ts';

export interface Division {
  readonly firstBlock: number;
  /** The search ends before the run with this number. */
  readonly runs: number;
  /** A part is one run instead of one block, because a block of programs can take an hour. */
  readonly isByRun: boolean;
}

/** The runs from `from` up to, but not including, `to`. */
export interface Part {
  readonly from: number;
  readonly to: number;
}

/** A run of these strategies depends on the earlier runs of its block. */
const LEARNING = ['turns', 'adversary', 'futures'];

export function countParts({ firstBlock, runs, isByRun }: Division): number {
  return Math.max(0, Math.ceil((runs - firstBlock * BLOCK) / (isByRun ? 1 : BLOCK)));
}

/** A block that learns stays in one thread: its first part has all its runs, the others none. */
export function partAt(index: number, division: Division, portfolio: Portfolio): Part {
  const { firstBlock, runs, isByRun } = division;
  const from = firstBlock * BLOCK + index * (isByRun ? 1 : BLOCK);
  if (isByRun && !learnsAt(from, portfolio)) return { from, to: from + 1 };
  return { from, to: from % BLOCK === 0 ? Math.min(from + BLOCK, runs) : from };
}

/** The first run that has to be repeated for this one to be the same. */
export function firstRunFor(run: number, portfolio: Portfolio): number {
  return learnsAt(run, portfolio) ? run - (run % BLOCK) : run;
}

/** Without `later`, such a strategy has a block or the whole search, whatever the seed. */
function learnsAt(run: number, portfolio: Portfolio): boolean {
  return portfolio.later !== undefined || LEARNING.includes(strategyOf(portfolio, '', run).name);
}
