/** Appends to strings. Every read reveals the order of all appends before it. */
import type { Command } from '../../engine/index.ts';
import { withProbability, chooseKey, type KeyChoice, type Operations } from './operations.ts';

export type AppendConfig = KeyChoice & {
  readonly kind: 'append';
  readonly readPercent: number;
  /** The percentage of updates that are puts, which replace the string. */
  readonly putPercent: number;
};

/** Each word is unique: `c2.7;` is what the second client's seventh operation wrote. */
export function appendOperations(config: AppendConfig): Operations {
  const operations: Operations = {
    next(client, sequence, choose): Command {
      const key = chooseKey(config, choose);
      if (withProbability(config.readPercent, choose)) return { type: 'get', key };
      const type = withProbability(config.putPercent, choose) ? 'put' : 'append';
      return { type, key, value: `c${client + 1}.${sequence};` };
    },
    fork: () => operations,
  };
  return operations;
}
