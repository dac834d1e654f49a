/**
 * Eventually consistent sets, queues, counters and banks: reads may be stale, but nothing is lost.
 */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Model } from '../model.ts';
import type { CheckOptions, CheckResult } from '../result.ts';
import { findLostElement, findUndelivered } from './elements.ts';
import type { Finder, Finding } from './finding.ts';
import { findWrongSum, findWrongTotal } from './sums.ts';

interface FinalValueOptions extends CheckOptions {
  /** For counters: the time after which no update was in flight. Default: unknown. */
  readonly quiescentAt?: number;
}

const finders: Readonly<Record<string, Finder>> = {
  set: findLostElement,
  queue: findUndelivered,
  'unordered-queue': findUndelivered,
  counter: findWrongSum,
  bank: findWrongTotal,
};

/** Whether `checkFinalValues` knows the model. */
export function hasFinalValue({ name }: Model): boolean {
  return name in finders;
}

/** Jepsen's set-full, total-queue and bank, and Maelstrom's counters. Linear in all answers. */
export function checkFinalValues(
  history: History,
  model: Model,
  { quiescentAt, counterexample }: FinalValueOptions = {},
): CheckResult {
  const found = finders[model.name]?.(history, model, quiescentAt) ?? null;
  return resultOf(found, history, counterexample);
}

export function resultOf(found: Finding, history: History, counterexample = true): CheckResult {
  const base = { algorithm: 'final values', operations: history.length, configurations: 0 };
  if (found === null) return { ...base, verdict: 'valid' };
  if (typeof found === 'string') return { ...base, verdict: 'unknown', exhausted: found };
  if (!counterexample) return { ...base, verdict: 'invalid' };
  const positions = found.positions.toSorted((a, b) => a - b);
  const part = positions.map((position) => item(history, position));
  const conflict = positions.filter((position) => item(history, position).outcome !== 'fail');
  const shown = { history: part, core: part, positions, conflict };
  return {
    ...base,
    verdict: 'invalid',
    counterexample: { ...found, ...shown, minimal: part.length === 1 },
  };
}
