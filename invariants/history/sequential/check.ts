/** Sequential consistency of a history against a sequential model. */
import type { History } from '../../../sim/history/index.ts';
import { layOut } from '../linearizable/partition.ts';
import { evidenceOf } from '../evidence.ts';
import { label } from '../explain.ts';
import { allowanceOf, shrink } from '../minimize.ts';
import type { Model } from '../model.ts';
import {
  type Budget,
  type CheckOptions,
  type CheckResult,
  budgetOf,
  exhaustedBy,
} from '../result.ts';
import { type Timeline, never, timelineOf } from '../timeline.ts';
import { weakenFor } from '../weaken.ts';
import { ofAllKeys } from './all-keys.ts';
import { SequentialSearch } from './search.ts';

/**
 * Whether one total order that preserves each client's order explains every result (Lamport 1979).
 * The property is not local, so keys are checked together. It is NP-complete (Gibbons and Korach
 * 1997), and the search is at worst exponential in the number of clients.
 */
export function checkSequential(
  history: History,
  model: Model,
  options: CheckOptions = {},
): CheckResult {
  const whole = ofAllKeys(model, history);
  const budget = budgetOf(options);
  const decide = (candidate: History, within: Budget): Decision => search(candidate, whole, within);
  const decision = decide(history, budget);
  const result = { ...decision, algorithm: 'search', operations: history.length };
  if (decision.verdict === 'unknown') {
    return { ...result, exhausted: exhaustedBy(budget, decision.configurations) };
  }
  if (decision.verdict === 'valid' || options.counterexample === false) return result;
  const found = shrink({
    history,
    weaken: weakenFor(model),
    evidenceOf: evidenceOf(model),
    decide,
    mayContinue: budget.mayContinue,
    allowance: allowanceOf(budget, history, decision.configurations),
  });
  const shown = found.core.filter(({ outcome }) => outcome === 'ok');
  const because = [
    ...programOrder(shown, model),
    "No total order that preserves each client's order explains all results.",
  ];
  return { ...result, counterexample: { ...found, because } };
}

interface Decision {
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  readonly configurations: number;
}

function search(history: History, model: Model, budget: Budget): Decision {
  const { order, return: end } = timelineOf(history);
  // Real time does not matter, so all operations are treated as concurrent.
  const timeline: Timeline = {
    order,
    call: new Int32Array(history.length),
    return: end.map((position) => (position === never ? never : 1)),
  };
  const partition = layOut(history, model, timeline, Array.from(order));
  const sequential = new SequentialSearch(history, partition);
  const found = sequential.run(budget);
  const verdict = found === null ? 'unknown' : found ? 'valid' : 'invalid';
  return { verdict, configurations: sequential.configurations };
}

function programOrder(history: History, model: Model): string[] {
  return history.flatMap((operation, index) => {
    const next = history.slice(index + 1).find(({ client }) => client === operation.client);
    return next === undefined
      ? []
      : [`${label(operation, model)} came before ${label(next, model)}.`];
  });
}
