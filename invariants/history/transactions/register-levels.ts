/** The isolation levels just above read committed, for register transactions. */
import type { History } from '../../../sim/history/index.ts';
import { type Node, dependenciesOf, initialSource } from '../dependencies.ts';
import { evidenceOf } from '../evidence.ts';
import { label } from '../explain.ts';
import { shrink } from '../minimize.ts';
import {
  type Budget,
  type CheckOptions,
  type CheckResult,
  budgetOf,
  exhaustedBy,
} from '../result.ts';
import { weakenReads } from '../weaken.ts';
import { checkRwRegister } from './check-rw-register.ts';
import { type Choice, type Edge, type Polygraph, type Solution, solve } from './polygraph.ts';

type Decision = Solution & { readonly exhausted?: string };

interface Rule {
  readonly orders: (nodes: readonly Node[]) => Polygraph;
  readonly because: string;
}

const fractured = 'one transaction sees only some of the writes of another';

const rules: Readonly<Record<string, Rule>> = {
  'cursor-stability': {
    orders: cursorOrders,
    because: 'a transaction overwrites a write that it did not see',
  },
  'monotonic-atomic-view': { orders: (nodes) => atomicOrders(nodes, true), because: fractured },
  'read-atomic': { orders: (nodes) => atomicOrders(nodes, false), because: fractured },
};

export const registerLevels: readonly string[] = Object.keys(rules);

/** As for the other levels of registers: a polygraph, for values that are written once. */
export function checkRegisterLevel(
  history: History,
  level: string,
  options: CheckOptions = {},
): CheckResult {
  const rule = rules[level];
  if (rule === undefined) throw new TypeError(`${level}: expected ${registerLevels.join(', ')}`);
  const committed = checkRwRegister(history, { ...options, level: 'read-committed' });
  if (committed.verdict !== 'valid') return committed;
  const isRepeatable = level === 'read-atomic';
  const read = (part: History): ReturnType<typeof dependenciesOf> =>
    dependenciesOf(part, null, { initial: options.initial ?? null, isRepeatable });
  const decide = (part: History, budget: Budget): Decision => {
    const dependencies = read(part);
    if ('outside' in dependencies) {
      const exhausted = 'a value is written twice to one key';
      return { verdict: 'unknown', configurations: 0, exhausted };
    }
    if ('anomaly' in dependencies) return { verdict: 'invalid', configurations: 0 };
    const solution = solve(rule.orders(dependencies.nodes), budget);
    if (solution.verdict !== 'unknown') return solution;
    return { ...solution, exhausted: exhaustedBy(budget, solution.configurations) };
  };
  const budget = budgetOf(options);
  const result = { ...decide(history, budget), algorithm: 'polygraph', operations: history.length };
  if (result.verdict !== 'invalid' || options.counterexample === false) return result;
  const found = shrink({
    history,
    weaken: weakenReads(null),
    evidenceOf: evidenceOf(null),
    decide,
    mayContinue: budget.mayContinue,
  });
  const dependencies = read(found.core);
  const facts = found.history.map((operation) => `${label(operation)}.`);
  const because =
    'anomaly' in dependencies
      ? [dependencies.anomaly.because, ...facts]
      : [...facts, `In any order of these, ${rule.because}.`];
  return { ...result, counterexample: { ...found, because } };
}

/**
 * A transaction that reads from another must see all its writes, or later ones (Biswas and Enea
 * 2019). `isFromThenOn`: this applies only to its later reads.
 */
function atomicOrders(nodes: readonly Node[], isFromThenOn: boolean): Polygraph {
  const start = nodes.length;
  const known: Edge[] = [];
  for (const [node, { reads }] of nodes.entries()) {
    known.push([start, node]);
    for (const [place, { key, from }] of reads.entries()) {
      const source = from === initialSource ? start : from;
      known.push([source, node]);
      for (const { from: seen } of isFromThenOn ? reads.slice(0, place) : reads) {
        if (seen !== from && nodes[seen]?.writes.has(key) === true) known.push([seen, source]);
      }
    }
  }
  return { nodeCount: start + 1, known, choices: [] };
}

/**
 * Adya's G-cursor: no other write of a key lies between a transaction's read and write of it. This
 * orders only the writers of one key, so each gets an extra node per key.
 */
function cursorOrders(nodes: readonly Node[]): Polygraph {
  const known: Edge[] = [];
  const writers = new Map<string, number[]>();
  const ofKey = new Map<string, number>();
  for (const [node, { reads, writes }] of nodes.entries()) {
    for (const { from } of reads) {
      if (from !== initialSource && from !== node) known.push([from, node]);
    }
    for (const key of writes) {
      writers.set(key, [...(writers.get(key) ?? []), node]);
      ofKey.set(`${node} ${key}`, nodes.length + ofKey.size);
    }
  }
  const choices: Choice[] = [];
  for (const [key, list] of writers) {
    const at = (node: number): number => ofKey.get(`${node} ${key}`) ?? 0;
    const updatersOf = (source: number): number[] =>
      list.filter(
        (node) => nodes[node]?.reads.findLast((read) => read.key === key)?.from === source,
      );
    const updates = new Map([initialSource, ...list].map((each) => [each, updatersOf(each)]));
    const missedBy = (source: number, later: number): Edge[] =>
      (updates.get(source) ?? []).flatMap((node) =>
        node === later ? [] : [[at(node), at(later)]],
      );
    const before = (a: number, b: number): Edge[] => [[a, b], [at(a), at(b)], ...missedBy(a, b)];
    for (const [place, a] of list.entries()) {
      known.push(...missedBy(initialSource, a));
      for (const b of list.slice(place + 1))
        choices.push({ either: before(a, b), or: before(b, a) });
    }
  }
  return { nodeCount: nodes.length + ofKey.size, known, choices };
}
