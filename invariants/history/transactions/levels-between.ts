/**
 * Adya's levels between read committed and serializable (Weak Consistency, 1999, chapter 4), for
 * transactions over lists. Each forbids what read committed does, and cycles of one more shape.
 */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { type Graph, componentsOf, shortestPath, someCycle } from '../cycle.ts';
import { evidenceOf } from '../evidence.ts';
import { label } from '../explain.ts';
import { shrink } from '../minimize.ts';
import { type CheckOptions, budgetOf } from '../result.ts';
import { weakenReads } from '../weaken.ts';
import { type TransactionResult, checkListAppend } from './check-list-append.ts';
import { type Shape, type Step, anomalies, shapes } from './cycle-shapes.ts';
import { versionsOf } from './versions.ts';

/** The names of these levels. Forward consistent view differs only in unobservable times. */
export const levelsBetween: readonly string[] = [...Object.keys(shapes), 'forward-consistent-view'];

/** Throws for other names. Linear, except that a cycle costs the square of its size. */
export function checkLevelBetween(
  history: History,
  name: string,
  options: CheckOptions = {},
): TransactionResult {
  const level = name === 'forward-consistent-view' ? 'consistent-view' : name;
  const shape = shapes[level];
  if (shape === undefined) {
    throw new TypeError(`${name}: expected one of ${levelsBetween.join(', ')}`);
  }
  const committed = checkListAppend(history, { ...options, level: 'read-committed' });
  if (committed.verdict !== 'valid' || findStepCycle(history, shape) === null) return committed;
  const result = {
    ...committed,
    verdict: 'invalid',
    anomalies: [anomalies[level] ?? level],
  } as const;
  if (options.counterexample === false) return result;
  const decide = (candidate: History) => {
    const weaker = checkListAppend(candidate, {
      ...options,
      level: 'read-committed',
      counterexample: false,
    });
    const isBroken = weaker.verdict === 'valid' && findStepCycle(candidate, shape) !== null;
    return { verdict: isBroken ? 'invalid' : 'valid', configurations: 0 };
  };
  const circle = new Set(findStepCycle(history, shape)?.map(({ from }) => transactionOf(from)));
  const found = shrink({
    history,
    weaken: weakenReads(null),
    evidenceOf: evidenceOf(null),
    decide,
    starts: [history.map((operation, index) => (circle.has(index) ? operation : null))],
    mayContinue: budgetOf(options).mayContinue,
  });
  const because = (findStepCycle(found.core, shape) ?? []).flatMap(({ from, to, why }) => {
    const [one, other] = [from, to].map((node) => label(item(found.history, transactionOf(node))));
    if (one !== other) return [`${one} comes before ${other}: ${why}.`];
    return to.endsWith(' own') ? [`${one} ${why}.`] : [];
  });
  const circleOf = `These dependencies form a cycle, which ${name} forbids.`;
  return { ...result, counterexample: { ...found, because: [circleOf, ...because] } };
}

/** A cycle with at most one `isSingle` step, or null if there is none. */
function findStepCycle(history: History, shape: Shape): Step[] | null {
  const steps = shape(history, versionsOf(history)).filter(({ from, to }) => from !== to);
  const numbers = new Map<string, number>();
  for (const node of steps.flatMap(({ from, to }) => [from, to])) {
    if (!numbers.has(node)) numbers.set(node, numbers.size);
  }
  const number = (node: string): number => numbers.get(node) ?? -1;
  const graph: number[][] = Array.from(numbers, () => []);
  const whole: number[][] = Array.from(numbers, () => []);
  for (const { from, to, isSingle } of steps) {
    whole[number(from)]?.push(number(to));
    if (isSingle !== true) graph[number(from)]?.push(number(to));
  }
  const circle = someCycle(graph) ?? singleCycle(graph, whole, steps, number);
  if (circle === null) return null;
  return circle.flatMap((node, place) => {
    const next = circle[(place + 1) % circle.length];
    const step = steps.find(({ from, to }) => number(from) === node && number(to) === next);
    return step === undefined ? [] : [step];
  });
}

function singleCycle(
  graph: Graph,
  whole: Graph,
  steps: readonly Step[],
  number: (node: string) => number,
): number[] | null {
  const component = componentsOf(whole);
  for (const { from, to, isSingle } of steps) {
    const [last, first] = [number(from), number(to)];
    if (isSingle !== true || component[first] !== component[last]) continue;
    const inside = (_: number, target: number): boolean => component[target] === component[last];
    const path = shortestPath(graph, first, last, inside);
    if (path !== null) return path;
  }
  return null;
}

/** A node's name starts with the index of its transaction. */
function transactionOf(node: string): number {
  return Number.parseInt(node, 10);
}
