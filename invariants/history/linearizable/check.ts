/** Linearizability of a history against a sequential model. */
import type { History } from '../../../sim/history/index.ts';
import type { Model } from '../model.ts';
import { type CheckOptions, type CheckResult, budgetOf } from '../result.ts';
import { counterexampleOf } from './counterexample.ts';
import { decide } from './decide.ts';

/**
 * Whether the history is linearizable. Registers with unique written values, queues, counters and
 * sets mostly: O(n log n). Otherwise a search: exponential in the number of concurrent operations
 * at worst, near-linear in practice.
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
  return { ...base, counterexample: counterexampleOf(history, model, decision, budget) };
}
