/**
 * The shape of a timed run: its length, its load and the aim of its faults. It follows from the
 * run's seed alone, so that a seed reproduces its run. Consecutive seeds cycle through the shapes,
 * so even a search of a dozen runs has each.
 */
import type { FaultModel } from '../faults/index.ts';

export type PaceName = 'cut' | 'held' | 'recovery' | 'flapping';

export interface Shape {
  /** A short run has about twice the faults per processor second. */
  readonly isShort?: true;
  /** The default search gives the run to the strategy `paced`, with this pace. */
  readonly pace?: PaceName;
  /** What follows the usual run of this seed, if it passes and its cost allows. */
  readonly sequel?: 'outage' | 'repeats';
  /** An outage of seconds follows, also under a stated duration. One seed in each dozen has it. */
  readonly hasBriefOutage?: true;
  /** The instances of a program start one after another. Starting at once has more races. */
  readonly isStaggered?: true;
  /** How the test's clients call. Default: steadily. */
  readonly load?: 'bursts' | 'one-key' | 'sparse';
}

const usual = {};
const cut = { pace: 'cut' } as const;
const held = { pace: 'held' } as const;
const recovery = { pace: 'recovery' } as const;
const flapping = { pace: 'flapping' } as const;
const short = { ...cut, isShort: true } as const;
const outage = { sequel: 'outage', load: 'sparse' } as const;
const repeats = { ...cut, sequel: 'repeats' } as const;
const brief = { hasBriefOutage: true } as const;
const staggered = { isStaggered: true } as const;
const oneKey = { load: 'one-key' } as const;
const bursts = { load: 'bursts' } as const;

/** A sequel costs about six usual runs. Half come early, so that a short search has them too. */
// prettier-ignore
const SHAPES: readonly Shape[] = [
  usual, usual, usual, staggered, { ...cut, ...oneKey }, outage,
  { ...short, ...bursts }, { ...held, ...brief }, repeats, short, { ...held, ...oneKey },
  { ...flapping, ...staggered },

  cut, { ...held, ...oneKey }, flapping, { ...held, ...staggered }, recovery, outage,
  { ...short, ...bursts }, { ...held, ...brief }, { ...flapping, ...oneKey }, repeats,
  { ...held, ...staggered }, outage,

  held, recovery, held, { ...flapping, ...staggered }, { ...cut, ...oneKey }, held,
  { ...flapping, ...bursts }, { ...recovery, ...brief }, cut, { ...recovery, ...staggered },
  { ...held, ...oneKey }, outage,
];

/** This many consecutive seeds have every shape. */
export const SHAPE_CYCLE = SHAPES.length;

/** Where a search without a seed begins. */
const FIRST = 12;

export const SHORT_US = 2_000_000;

const numberOf = (worldSeed: string) => Number(/\d{1,15}$/.exec(worldSeed)?.[0] ?? 1);

/** Two seeds in five, unless they have another shape. Five is no factor of the cycle of shapes. */
export const getsFailpoints = (worldSeed: string): boolean => numberOf(worldSeed) % 5 >= 3;

/** Five seeds in seven, so that one unsynced file of the first start does not hide other bugs. */
export const startsSynced = (worldSeed: string): boolean => numberOf(worldSeed) % 7 < 5;

/** Eight seeds in eleven. In the others, a large write that is on its way outruns the fault. */
export const cutsWrites = (worldSeed: string): boolean => numberOf(worldSeed) % 11 < 8;

/** Seven seeds in thirteen. A process that gets its old pid again has bugs of its own. */
export const renumbersRestarts = (worldSeed: string): boolean =>
  (numberOf(worldSeed) % 13) % 2 === 0;

/** Places in the cycle: the first two runs with seed 1 or without a seed, and a later one. */
const MILD: readonly number[] = [1, 2, FIRST, FIRST + 1, 26];

/**
 * A mild run has only what any day in production has: late messages, and clocks that differ
 * slightly. It comes early, or a failure in a handshake would always hide the races of usual work.
 */
export function isMild(worldSeed: string, model: FaultModel | undefined): boolean {
  return model?.delay !== undefined && MILD.includes(numberOf(worldSeed) % SHAPES.length);
}

export function shapeOf(worldSeed: string): Shape {
  return SHAPES[numberOf(worldSeed) % SHAPES.length] as Shape;
}

/** A test that names its duration may need faults as long as that, so it keeps more usual runs. */
export function isPaced(seed: number, variesShape: boolean): boolean {
  const isKept = !variesShape && seed % 3 === 0;
  return !isKept && shapeOf(String(seed)).pace !== undefined;
}

/** A seed near this one whose next dozen runs have every pace, load and sequel. */
export function firstSeedNear(seed: number): number {
  return seed - (seed % SHAPES.length) + FIRST;
}
