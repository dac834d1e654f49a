/** Where an operation stands in its file. */
import type { ReadHistory } from '../../history/formats/index.ts';
import type { Operation } from '../../history/index.ts';

interface Span {
  readonly start: number;
  /** Null if the operation has no known end. */
  readonly end: number | null;
}

/** The positions of its two events, or its own times if the format has such. */
export function spanOf({ invokedAt, completedAt }: Operation, read: ReadHistory): Span {
  const { eventPositions: positions } = read;
  // In a log without invocations, all operations end after its last event.
  const positionOf = (time: number): number => positions?.[time % positions.length] ?? time;
  return {
    start: positionOf(invokedAt),
    end: completedAt === null ? null : positionOf(completedAt),
  };
}
