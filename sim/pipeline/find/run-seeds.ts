/**
 * The seeds of a search's runs come from the generator that fast-check uses. The `schedules`
 * arbitrary draws the same seeds, so a fast-check seed and path identify the same run in a property
 * and on the command line.
 */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xorshift128plus, xorshift128plusFromState } from 'pure-rand/generator/xorshift128plus';
import { finish, mix, mixString } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf, searchedModelOf } from '../../scenario/index.ts';
import { shapeOf, type Search } from '../../search/index.ts';

/** fast-check needs n steps to skip to its nth value, so each block of runs has its own seed. */
const BLOCK = 1024;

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
function sharesStarts({ subject, seed }: Seeded): boolean {
  return subject.prepare(seed).world.startSeed !== undefined;
}

/** The search with the seeds that take the place of drawn ones. */
export function withChosenSeeds(target: Seeded, search: Search): Search {
  if (target.hasConsecutiveSeeds === true) return search;
  const drawn = drawnRunSeeds(target.seed);
  if (sharesStarts(target)) {
    // Drawn seeds are never neighbours, so each run would boot. Only a block's first is drawn here.
    const floor = (number: number) => number - (number % BLOCK);
    return { ...search, runSeedOf: (run) => floor(drawn(floor(run))) + (run % BLOCK) };
  }
  const outage = addedOutage(target);
  if (outage === null) return search;
  return { ...search, runSeedOf: (run) => (run === outage.run ? outage.seed : drawn(run)) };
}

/** Whether this run of a search has the seed that fast-check draws for it. */
export function hasDrawnSeed(target: Seeded, run: number): boolean {
  return !sharesStarts(target) && run !== addedOutage(target)?.run;
}

const DOZEN = 12;

/** If none of the first dozen drawn seeds has the outage of seconds, the last of them gives way. */
function addedOutage({ subject, seed }: Seeded): { run: number; seed: number } | null {
  const model = searchedModelOf(subject.scenario);
  const victims = model?.kill ?? model?.['error-reply'];
  if (victims === undefined || nodeKindOf(subject).isWrite === undefined) return null;
  const drawn = drawnRunSeeds(seed);
  const runs = Array.from({ length: DOZEN }, (_, run) => run);
  if (runs.some((run) => shapeOf(String(drawn(run))).hasBriefOutage)) return null;
  const run = runs.length - 1;
  let next = drawn(run);
  while (!shapeOf(String(next)).hasBriefOutage) next++;
  return { run, seed: next };
}

/** The first values of a property with this seed. */
function seedsOfBlock(seed: number): number[] {
  const generator = xorshift128plus(seed);
  generator.jump();
  return runSeedsFrom(generator.getState(), 1).take(BLOCK).toArray();
}

/**
 * The seeds of the value whose generator has this state, and of all later values. Each value draws
 * `batch` of them. fast-check jumps ahead for each value.
 */
export function* runSeedsFrom(state: readonly number[], batch: number): Generator<number, never> {
  const generator = xorshift128plusFromState(state);
  for (;;) {
    const own = generator.clone();
    const random = { nextInt: (least: number, most: number) => uniformInt(own, least, most) };
    for (let drawn = 0; drawn < batch; drawn++) yield drawRunSeed(random);
    generator.jump();
  }
}
