/** A search as a property of fast-check: its run number n is block n of the search. */
import * as fc from 'fast-check';
import { finish, mixString } from '../engine/index.ts';
import { BLOCK, type Exploration } from '../search/index.ts';

/** Blocks from `first` on, until `runs` runs of the search are through. */
export interface Blocks {
  readonly first: number;
  /** The number of the run before which the search ends; Infinity: it goes on until it fails. */
  readonly runs: number;
}

export interface Checked {
  /** What fast-check needs to begin at the failing block: `{ seed, path, endOnFailure: true }`. */
  readonly seed: number;
  /** Null when nothing failed. */
  readonly path: string | null;
}

/** How many blocks there are to play. */
export function blockCount({ first, runs }: Blocks): number {
  return Math.max(0, Math.ceil(runs / BLOCK) - first);
}

/** The runs of a block: [from, to). */
export function blockRange(block: number, runs: number): readonly [from: number, to: number] {
  return [block * BLOCK, Math.min((block + 1) * BLOCK, runs)];
}

/** The seed of the check of a search: fast-check knows 32-bit integers only. */
export function checkSeed(seed: string): number {
  const number = Number(seed);
  return Number.isInteger(number) && Math.abs(number) < 0x8000_0000
    ? number
    : finish(mixString(0x6663, seed));
}

/**
 * `fc.check` of "no run of this block violates anything", for as long as blocks come. What a block
 * draws comes from its number and the search's seed; it is not shrunk, the run in it is.
 */
export async function checkBlocks(
  searchSeed: string,
  played: AsyncGenerator<Exploration, void>,
  onBlock: (exploration: Exploration) => void,
): Promise<Checked> {
  const seed = checkSeed(searchSeed);
  let block: Exploration | void;
  const property = fc
    .asyncProperty(fc.constant(null), () => {
      // This interrupts the check, which has not failed then.
      if (block === undefined) throw new fc.PreconditionFailure(true);
      return Promise.resolve(block.found === null);
    })
    // Not in the predicate, where an error would count as a violation.
    .beforeEach(async () => {
      block = (await played.next()).value;
      if (block !== undefined) onBlock(block);
    });
  try {
    const checked = await fc.check(property, { seed, numRuns: Infinity, endOnFailure: true });
    return { seed, path: checked.counterexamplePath };
  } finally {
    await played.return();
  }
}
