/**
 * How much a test does. The suites do a short version of each long search, and `npm run soak --
 * tests outside` runs the same files with the full amounts.
 */
export const isSoak = process.env['SCHISM_SOAK'] === '1';

export function amount<Value>(short: Value, full: Value): Value {
  return isSoak ? full : short;
}
