/**
 * The seeds of a search's runs come from the generator that fast-check uses. The `schedules`
 * arbitrary draws the same seeds, so a fast-check seed and path identify the same run in a property
 * and on the command line.
 */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { finish, mix, mixString } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { BLOCK, type Search } from '../../search/index.ts';

/** The arguments that make `fc.assert` start at a given run. */
export interface FastCheckPlace {
  readonly seed: number;
  /** Null when there is no such run. */
  readonly path: string | null;
}

export function drawRunSeed(random: { nextInt(least: number, most: number): number }): number {
  return random.nextInt(0, 0x7fff_ffff);
}

/** fast-check takes 32-bit integers only. */
export function integerSeed(seed: string): number {
  const number = Number(seed);
  return Number.isInteger(number) && Math.abs(number) < 0x8000_0000
    ? number
    : finish(mixString(0x6663, seed));
}

/** Each block has its own seed, because fast-check needs n steps to skip to its nth value. */
export function fastCheckPlace(searchSeed: string, run: number): FastCheckPlace {
  const block = Math.floor(run / BLOCK);
  const first = integerSeed(searchSeed);
  return { seed: block === 0 ? first : finish(mix(first, block)), path: String(run % BLOCK) };
}

export function drawnRunSeeds(searchSeed: string): (run: number) => number {
  let block = -1;
  let seeds: number[] = [];
  return (run) => {
    if (Math.floor(run / BLOCK) !== block) {
      block = Math.floor(run / BLOCK);
      seeds = seedsOfBlock(fastCheckPlace(searchSeed, run).seed);
    }
    return seeds[run % BLOCK] as number;
  };
}

interface Seeded {
  readonly subject: Subject;
  readonly seed: string;
  readonly hasConsecutiveSeeds?: boolean;
}

/** Whether runs with neighbouring seeds continue from one snapshot of their start-up. */
export function sharesStarts({ subject, seed }: Seeded): boolean {
  return subject.prepare(seed).world.startSeed !== undefined;
}

/** Drawn seeds are never neighbours, so each run would boot. Only a block's first is drawn here. */
export function withSharedStarts(target: Seeded, search: Search): Search {
  if (target.hasConsecutiveSeeds === true || !sharesStarts(target)) return search;
  const drawn = drawnRunSeeds(target.seed);
  const floor = (number: number) => number - (number % BLOCK);
  return { ...search, runSeedOf: (run) => floor(drawn(floor(run))) + (run % BLOCK) };
}

/** The first values of a property with this seed. fast-check jumps ahead for each value. */
function seedsOfBlock(seed: number): number[] {
  const generator = xorshift128plus(seed);
  return Array.from({ length: BLOCK }, () => {
    generator.jump();
    return drawRunSeed({ nextInt: (least, most) => uniformInt(generator.clone(), least, most) });
  });
}
