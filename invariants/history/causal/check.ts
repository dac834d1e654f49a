/** Causal consistency of reads and unique writes, of single operations and of transactions. */
import type { History, Operation } from '../../../sim/history/index.ts';
import { type Dependencies, type Node, dependenciesOf } from '../dependencies.ts';
import { evidenceOf } from '../evidence.ts';
import { describeOperation, clientText } from '../explain.ts';
import { type Weaken, shrink, weakenAllBut } from '../minimize.ts';
import type { Model } from '../model.ts';
import { type CheckOptions, type CheckResult, budgetOf } from '../result.ts';
import { weakenReads } from '../weaken.ts';
import { type CausalLevel, findPattern } from './patterns.ts';

/** A check of the reads-from relation. Returns the anomaly, or null. */
export type Judge = (
  nodes: readonly Node[],
  sessionCount: number,
) => { readonly name: string; readonly nodes: readonly number[]; readonly because?: string } | null;

/**
 * Checks causal consistency at one of three levels. A replicated store that promises convergence
 * must satisfy CCv (causal convergence). The verdict is `unknown` if a value is written twice.
 * `model` is null for transactions.
 */
export function checkCausal(
  history: History,
  model: Model | null,
  level: CausalLevel = 'CCv',
  options: CheckOptions = {},
): CheckResult {
  return checkDependencies(
    history,
    model,
    (nodes, sessions) => findPattern(nodes, sessions, level),
    `bad patterns (${level})`,
    options,
  );
}

/**
 * Accuses only a history that has neither causal convergence nor causal memory. Neither level
 * implies the other, and "causal" is the usual name of both.
 */
export function checkEitherCausal(
  history: History,
  model: Model | null,
  options: CheckOptions = {},
): CheckResult {
  const judge: Judge = (nodes, sessions) => {
    const ofConvergence = findPattern(nodes, sessions, 'CCv');
    const ofMemory = ofConvergence && findPattern(nodes, sessions, 'CM');
    if (ofConvergence === null || ofMemory === null) return null;
    return { ...ofMemory, nodes: [...new Set([...ofMemory.nodes, ...ofConvergence.nodes])] };
  };
  return checkDependencies(history, model, judge, 'bad patterns (CCv and CM)', options);
}

/** Runs a check on a history's dependencies and builds the result. */
export function checkDependencies(
  history: History,
  model: Model | null,
  judge: Judge,
  algorithm: string,
  options: CheckOptions,
): CheckResult {
  const base = { algorithm, operations: history.length, configurations: 0 };
  const rules = options.initial === undefined ? {} : { initial: options.initial };
  const dependencies = dependenciesOf(history, model, rules);
  if ('outside' in dependencies) {
    return { ...base, verdict: 'unknown', exhausted: dependencies.outside };
  }
  const found = checkAll(dependencies, judge);
  if (found === null) return { ...base, verdict: 'valid' };
  if (options.counterexample === false) return { ...base, verdict: 'invalid' };
  const weaken: Weaken = weakenReads(model);
  const keep = new Set(found.operations);
  const smaller = shrink({
    history,
    weaken,
    evidenceOf: evidenceOf(model),
    decide: (candidate) => {
      const again = dependenciesOf(candidate, model, rules);
      const isValid = 'outside' in again || checkAll(again, judge) === null;
      return { verdict: isValid ? 'valid' : 'invalid', configurations: 0 };
    },
    starts: [weakenAllBut(history, keep, weaken)],
    mayContinue: budgetOf(options).mayContinue,
  });
  const final = dependenciesOf(smaller.core, model, rules);
  const reason = 'outside' in final ? null : checkAll(final, judge);
  const because = [reason?.because ?? found.because, ...sessionsOf(smaller.history, model)];
  return { ...base, verdict: 'invalid', counterexample: { ...smaller, because } };
}

function checkAll(
  dependencies: Exclude<Dependencies, { outside: string }>,
  judge: Judge,
): { readonly because: string; readonly operations: readonly number[] } | null {
  if ('anomaly' in dependencies) return dependencies.anomaly;
  const found = judge(dependencies.nodes, dependencies.sessionCount);
  if (found === null) return null;
  const operations = found.nodes.map((node) => dependencies.nodes[node]?.index ?? -1);
  return { operations, because: found.because ?? `${found.name}: ${meaning[found.name] ?? ''}` };
}

const meaning: Readonly<Record<string, string>> = {
  CyclicCO: 'session order and reads-from form a cycle.',
  WriteCOInitRead: 'a read found nothing, though a write to its key was in its causal past.',
  WriteCORead: 'a read found a value that a write in its causal past had overwritten.',
  CyclicCF: 'no order of the writes agrees with the values that the reads returned.',
  WriteHBInitRead: 'a read found nothing, though its session must have seen a write to its key.',
  CyclicHB: 'no order of the writes explains all reads of one session.',
};

function sessionsOf(history: History, model: Model | null): string[] {
  const clients = new Map<string, Operation[]>();
  for (const operation of history) {
    const list = clients.get(operation.client) ?? [];
    clients.set(operation.client, [...list, operation]);
  }
  return [...clients].map(([client, operations]) => {
    const shown = operations.map((operation) => describeOperation(operation, model ?? undefined));
    return `${clientText(client)} did: ${shown.join('; ')}.`;
  });
}
