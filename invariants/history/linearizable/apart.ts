/**
 * Splits reads of a whole object into reads of its keys, so that keys can be checked separately.
 */
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Foreseen, Model } from '../model.ts';

/** A weaker and a stronger version of a history. */
interface Apart {
  /** Each key is read at its own moment. If this history is invalid, so is the original. */
  readonly loose: History;
  /** All keys are read at the return. If this history is valid, so is the original. */
  readonly tight: History;
  /** For each of their operations, the index of the operation that it was split from. */
  readonly origins: readonly number[];
}

/** More operations than these cost more than they are likely to save. */
const mostParts = 300_000;

/** Null if nothing reads the whole object, or the model cannot split such reads. */
export function readsApart(operations: readonly Foreseen[], model: Model): Apart | null {
  const isWhole = ({ input }: Foreseen): boolean => model.partitionBy?.(input) === undefined;
  const partsOf = operations.some(isWhole) ? model.splitReads?.(operations) : null;
  if (partsOf === undefined || partsOf === null) return null;
  const loose: Operation[] = [];
  const origins: number[] = [];
  for (const [origin, operation] of operations.entries()) {
    const { call: invokedAt, return: end } = operation;
    const [outcome, completedAt] =
      end < Infinity ? (['ok', end] as const) : (['info', null] as const);
    for (const { input, output } of isWhole(operation) ? partsOf(operation.output) : [operation]) {
      loose.push({ client: '', input, output, outcome, invokedAt, completedAt });
      origins.push(origin);
    }
    if (loose.length > mostParts) return null;
  }
  const tight = loose.map((part, index) => {
    const origin = item(operations, item(origins, index));
    return isWhole(origin) ? { ...part, invokedAt: origin.return } : part;
  });
  return { loose, tight, origins };
}
