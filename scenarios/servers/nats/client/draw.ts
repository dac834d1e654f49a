/** The client's random choices. */

const seed = Math.floor(Math.random() * 0x7fff_ffff);
let state = seed;

/** Each operation of a step has its own numbers, so it stays the same when a shrink removes others. */
export function drawFor(step: number, operation = 0): void {
  state = seed ^ Math.imul(step + 1, 0x2c1b_3c6d) ^ Math.imul(operation, 0x297a_2d39);
}

export function below(limit: number): number {
  state = (state + 0x9e37_79b9) | 0;
  const mixed = Math.imul(state ^ (state >>> 16), 0x85eb_ca6b);
  return Math.floor(
    ((Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35) >>> 0) / 0x1_0000_0000) * limit,
  );
}

export const oneIn = (count: number): boolean => below(count) === 0;
export const pick = <const Value>(values: readonly Value[]): Value =>
  values[below(values.length)] as Value;

/** The operations and kinds of streams that the scenario leaves out. */
export const without: readonly string[] = process.env['WITHOUT']?.match(/[\w-]+/g) ?? [];

const hasBoundaries = oneIn(2) && !without.includes('boundaries');

/** Now and then one of these boundary values, in the runs that have them. */
export const boundary = <const Value>(values: readonly Value[], odds = 4): Value | undefined =>
  hasBoundaries && oneIn(odds) ? pick(values) : undefined;

/** The highest integer that JSON carries exactly between the client and the server. */
export const HUGE = Number.MAX_SAFE_INTEGER;
