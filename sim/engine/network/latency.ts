/** Message latency: distributions around a median, in integer arithmetic only. */

export type LatencyShape = 'fixed' | 'uniform' | 'normal' | 'heavy-tail' | 'exponential';

export const latencyShapes: readonly LatencyShape[] = [
  'fixed',
  'uniform',
  'normal',
  'heavy-tail',
  'exponential',
];

type Quantiles = readonly (readonly [number, number])[];

/** Pairs of a quantile (in millionths) and a latency (in thousandths of the median). */
const HEAVY_TAIL: Quantiles = [
  [0, 600],
  [250_000, 850],
  [500_000, 1_000],
  [750_000, 1_300],
  [900_000, 2_000],
  [990_000, 6_000],
  [999_000, 20_000],
  [1_000_000, 50_000],
];

/** With each further median, the fraction of messages still in flight halves. */
const EXPONENTIAL: Quantiles = [
  [0, 0],
  [159_104, 250],
  [292_893, 500],
  [500_000, 1_000],
  [646_447, 1_500],
  [750_000, 2_000],
  [875_000, 3_000],
  [937_500, 4_000],
  [968_750, 5_000],
  [992_188, 7_000],
  [999_023, 10_000],
  [1_000_000, 13_000],
];

/**
 * A random latency in microseconds. `draw(bound)` returns uniform integers. `spread` is in
 * thousandths of the median: half the width of `uniform` and of `normal`, which is an Irwin-Hall
 * sum of four uniform draws. The other shapes ignore it.
 */
export function latencyOf(
  shape: LatencyShape,
  medianUs: number,
  spread: number,
  draw: (bound: number) => number,
): number {
  switch (shape) {
    case 'fixed':
      return medianUs;
    case 'uniform': {
      const half = Math.floor((medianUs * spread) / 1000);
      return medianUs - half + draw(2 * half + 1);
    }
    case 'normal': {
      const half = Math.floor((medianUs * spread) / 1000);
      const quarter = Math.floor(half / 2) + 1;
      const sum = draw(quarter) + draw(quarter) + draw(quarter) + draw(quarter);
      return Math.max(1, medianUs - 2 * (quarter - 1) + sum);
    }
    case 'heavy-tail':
      return interpolate(HEAVY_TAIL, medianUs, draw(1_000_000));
    case 'exponential':
      return interpolate(EXPONENTIAL, medianUs, draw(1_000_000));
  }
}

function interpolate(table: Quantiles, medianUs: number, quantile: number): number {
  let i = 1;
  while ((table[i] as readonly [number, number])[0] <= quantile) i++;
  const [q0, v0] = table[i - 1] as readonly [number, number];
  const [q1, v1] = table[i] as readonly [number, number];
  const thousandths = v0 + Math.floor(((v1 - v0) * (quantile - q0)) / (q1 - q0));
  return Math.max(1, Math.floor((medianUs * thousandths) / 1000));
}
