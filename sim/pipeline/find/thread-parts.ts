/** Divides the runs of a search into the parts that threads take. */
import { BATCH } from '../../search/index.ts';

/** The runs from `from` up to, but not including, `to`. */
export interface Part {
  readonly from: number;
  readonly to: number;
}

export interface Division extends Part {
  /** A part is one run instead of one batch, because a batch of programs can take an hour. */
  readonly isByRun: boolean;
}

export function countParts({ from, to, isByRun }: Division): number {
  return Math.max(0, Math.ceil((to - from) / (isByRun ? 1 : BATCH)));
}

export function partAt(index: number, division: Division): Part {
  const size = division.isByRun ? 1 : BATCH;
  const from = division.from + index * size;
  return { from, to: Math.min(from + size, division.to) };
}
