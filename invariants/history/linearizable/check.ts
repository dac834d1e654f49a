/** Linearizability of a history against a sequential model. */
import type { History } from '../../../sim/history/index.ts';
import type { Model } from '../model.ts';
import { type CheckOptions, type CheckResult, budgetOf } from '../result.ts';
import { counterexampleOf } from './counterexample.ts';
import { decide } from './decide.ts';

/**
 * Whether the history is linearizable. Most histories of queues, counters, sets and registers with
 * unique written values take O(n log n). Others need a search, which is near-linear in practice and
 * at worst exponential in the number of concurrent operations.
 */
export function checkLinearizable(
  history: History,
  model: Model,
  options: CheckOptions = {},
): CheckResult {
  const budget = budgetOf(options);
  const decision = decide(history, model, budget);
  const { verdict, algorithm, configurations, exhausted } = decision;
  const base = { verdict, algorithm, operations: history.length, configurations };
  if (exhausted !== undefined) return { ...base, exhausted };
  if (verdict === 'valid' || options.counterexample === false) return base;
  const counterexample = counterexampleOf(history, model, decision, budget, options.earliest);
  return { ...base, counterexample };
}
