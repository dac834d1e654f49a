/**
 * A large table runs a fixed sample of its slow cells. `.ci/run --all` and the soak run every cell,
 * and so does any command with `SCHISM_WHOLE_TABLES=1`.
 */
import { isSoak } from './amount.ts';

const isWhole = isSoak || process.env['SCHISM_WHOLE_TABLES'] === '1';

/** Takes the diagonals of a table, so that the sample has cells in every row and every column. */
export function isSampled(oneIn: number, row: number, column = 0): boolean {
  return isWhole || (row + column) % oneIn === 0;
}

export function sampleOf<Row>(oneIn: number, rows: readonly Row[], column = 0): Row[] {
  return rows.filter((_, row) => isSampled(oneIn, row, column));
}
