/** Sequential consistency of a history against a sequential model. */
import type { History } from '../../../sim/history/index.ts';
import { layOut } from '../linearizable/partition.ts';
import { evidenceOf } from '../evidence.ts';
import { label } from '../explain.ts';
import { shrink } from '../minimize.ts';
import { type Model, canonical } from '../model.ts';
import {
  type Budget,
  type CheckOptions,
  type CheckResult,
  budgetOf,
  exhaustedBy,
} from '../result.ts';
import { type Timeline, never, timelineOf } from '../timeline.ts';
import { weakenFor } from '../weaken.ts';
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
  const whole = wholeOf(model, history);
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

/**
 * Turns a partitioned model into one object that holds the state of each key. That is not needed
 * for a single key, or if the model has an operation on all keys.
 */
function wholeOf(model: Model, history: History): Model {
  if (model.partitionBy === undefined) return model;
  const keyOfInput = (input: unknown): string => model.partitionBy?.(input) ?? '';
  const keys = new Set(history.map(({ input }) => model.partitionBy?.(input)));
  if (keys.size <= 1 || keys.has(undefined)) return model;
  const keyOfOne = (state: unknown): string =>
    model.keyOf === undefined ? canonical(state) : model.keyOf(state);
  return {
    name: model.name,
    initial: {},
    isPure: (input, output) => model.isPure?.(input, output) ?? false,
    keyOf(state) {
      const entries = Object.entries(state as Record<string, unknown>);
      entries.sort(([a], [b]) => (a < b ? -1 : 1));
      return canonical(entries.map(([key, held]) => [key, keyOfOne(held)]));
    },
    step(state: unknown, input, output) {
      const held = state as Record<string, unknown>;
      const key = keyOfInput(input);
      const before = Object.hasOwn(held, key) ? held[key] : model.initial;
      const after = model.step(before, input, output);
      return after === null ? null : { ...held, [key]: after };
    },
  };
}

function programOrder(history: History, model: Model): string[] {
  return history.flatMap((operation, index) => {
    const next = history.slice(index + 1).find(({ client }) => client === operation.client);
    return next === undefined
      ? []
      : [`${label(operation, model)} came before ${label(next, model)}.`];
  });
}
