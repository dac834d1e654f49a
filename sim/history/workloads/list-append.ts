/**
 * Transactions that read lists and append unique values to them: a read reveals the order of all
 * writes of its key, from which every anomaly can be inferred (Kingsbury and Alvaro, "Elle", 2020).
 */
import type { Command, Plain } from '../../engine/index.ts';
import { withProbability, keyName, uniqueNumber, type Operations } from './operations.ts';

export type ListAppendConfig = {
  readonly kind: 'list-append';
  /** Lists in use at any one time. */
  readonly keys: number;
  /** A transaction has 1 to this many steps. */
  readonly maxSteps: number;
  /** The percentage of steps that are reads. */
  readonly readPercent: number;
  /** A client switches to new lists after this many transactions, to keep them short. */
  readonly renewAfter: number;
};

export function listAppendOperations(config: ListAppendConfig, clients: number): Operations {
  const { keys, maxSteps, readPercent, renewAfter } = config;
  const operations: Operations = {
    next(client, sequence, choose): Command {
      const firstKey = Math.floor((sequence - 1) / renewAfter) * keys;
      const firstValue = (uniqueNumber(clients, client, sequence) - 1) * maxSteps + 1;
      const ops: Plain[] = [];
      const stepCount = choose(maxSteps) + 1;
      for (let step = 0; step < stepCount; step++) {
        const key = keyName(firstKey + choose(keys));
        ops.push(
          withProbability(readPercent, choose)
            ? ['r', key, null]
            : ['append', key, firstValue + step],
        );
      }
      return { type: 'txn', ops };
    },
    fork: () => operations,
  };
  return operations;
}
