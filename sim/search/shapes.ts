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
  /**
   * Its faults follow each other for as long as it lasts. `dense` ones are brief. `held` ones keep
   * a reply from its caller for longer than usual timeouts and leases.
   */
  readonly pace?: 'dense' | 'held';
  /** What follows the usual run of this seed, if it passes and its cost allows. */
  readonly sequel?: 'outage' | 'repeats';
  /** How the test's clients call. Default: steadily. */
  readonly load?: 'bursts' | 'one-key' | 'sparse';
}

const short = { isShort: true, aimsAtWrites: true } as const;
const [usual, held, dense] = [{}, { pace: 'held' }, { pace: 'dense' }] as const;
const outage = { sequel: 'outage', load: 'sparse' } as const;
const repeats = { ...dense, sequel: 'repeats' } as const;
const [oneKey, bursts] = [{ load: 'one-key' }, { load: 'bursts' }] as const;

/** A sequel costs about six usual runs. Half come early, so that a short search has them too. */
// prettier-ignore
const SHAPES: readonly Shape[] = [
  usual, usual, usual, usual, { ...short, ...oneKey }, outage,
  { ...short, ...bursts }, held, repeats, short,
  { aimsAtWrites: true, ...oneKey }, outage,

  held, dense, held, usual, { ...held, ...oneKey }, dense,
  { ...short, ...bursts }, held, dense, held, { aimsAtWrites: true, ...oneKey }, outage,

  held, dense, held, usual, { ...short, ...oneKey }, dense,
  { ...held, ...bursts }, usual, repeats, short, { ...held, ...oneKey }, outage,
];

export const SHORT_US = 2_000_000;

/** With a named duration, runs differ only in their aim. These of twelve take writes. */
const AIMED_OF_TWELVE = [4, 6, 7, 9, 10];

export function shapeOf(worldSeed: string, varies = true): Shape {
  const number = Number(/\d{1,15}$/.exec(worldSeed)?.[0] ?? 1);
  if (varies) return SHAPES[number % SHAPES.length] as Shape;
  return AIMED_OF_TWELVE.includes(number % 12) ? { aimsAtWrites: true } : usual;
}

/** A seed near this one from which the first runs have the usual shape. */
export function usualSeedNear(seed: number): number {
  return seed - (seed % SHAPES.length);
}
