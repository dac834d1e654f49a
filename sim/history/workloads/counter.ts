/** Counters: an addition that is lost, or counted twice, shows in the sum. */
import type { Command } from '../../engine/index.ts';
import { withProbability, chooseKey, type KeyChoice, type Operations } from './operations.ts';

export type CounterConfig = KeyChoice & {
  readonly kind: 'counter';
  readonly readPercent: number;
  /** The largest addition. The smallest is 1. */
  readonly maxStep: number;
};

export function counterOperations(config: CounterConfig): Operations {
  const operations: Operations = {
    next(_client, _sequence, choose): Command {
      const key = chooseKey(config, choose);
      if (withProbability(config.readPercent, choose)) return { type: 'get', key };
      return { type: 'add', key, by: choose(config.maxStep) + 1 };
    },
    fork: () => operations,
  };
  return operations;
}
