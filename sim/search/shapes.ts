/**
 * The shape of a timed run: its length, its load and the aim of its faults. It follows from the
 * run's seed alone, so that a seed reproduces its run. Consecutive seeds cycle through the shapes,
 * so even a search of a dozen runs has each.
 */

export interface Shape {
  /** A short run has about twice the faults per processor second. */
  readonly isShort?: true;
  /** Its faults strike between the writes of a request, and in the recovery. */
  readonly aimsAtWrites?: true;
  /** What follows the usual run of this seed, if it passes and its cost allows. */
  readonly sequel?: 'outage' | 'repeats';
  /** How the test's clients call. Default: steadily. */
  readonly load?: 'bursts' | 'one-key' | 'sparse';
}

const short = { isShort: true, aimsAtWrites: true } as const;

const SHAPES: readonly Shape[] = [
  {},
  {},
  {},
  {},
  { ...short, load: 'one-key' },
  { sequel: 'outage', load: 'sparse' },
  { ...short, load: 'bursts' },
  short,
  { sequel: 'repeats' },
  short,
  { aimsAtWrites: true, load: 'one-key' },
  { sequel: 'outage', load: 'sparse' },
];

export const SHORT_US = 2_000_000;

export function shapeOf(worldSeed: string): Shape {
  return SHAPES[Number(/\d{1,15}$/.exec(worldSeed)?.[0] ?? 1) % SHAPES.length] as Shape;
}

/** A seed near this one from which the first runs have the usual shape. */
export function usualSeedNear(seed: number): number {
  return seed - (seed % SHAPES.length);
}
