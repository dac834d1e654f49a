/** The events at which a comparison holds: of their time, of their fields, or of a node's state. */
import { didYouMean } from '../../../../support/suggest/index.ts';
import { parseDuration } from '../../../../support/values/index.ts';
import type { Fields, Values } from './fields.ts';
import type { Comparison, Operator } from './grammar.ts';
import { selectors } from './select.ts';
import { matching, type Matches, type Work } from './work.ts';

export interface Compared {
  readonly matches: Matches;
  /** It is about a time or a state, so it holds for a stretch of the run. */
  readonly isLasting: boolean;
}

const HOLDS: Readonly<Record<Operator, (actual: number, wanted: number) => boolean>> = {
  '=': (actual, wanted) => actual === wanted,
  '!=': (actual, wanted) => actual !== wanted,
  '<': (actual, wanted) => actual < wanted,
  '<=': (actual, wanted) => actual <= wanted,
  '>': (actual, wanted) => actual > wanted,
  '>=': (actual, wanted) => actual >= wanted,
};

const MOST_LISTED = 6;

const isNumber = (text: string): boolean => /^-?\d+(?:\.\d+)?$/.test(text);

/** The matches, or why the comparison cannot be made. */
export function* compare(fields: Fields, comparison: Comparison): Work<Compared | string> {
  const { store } = fields;
  const { name, operator, value } = comparison;
  if (name === 'at' || name === 'time') {
    const us = parseDuration(isNumber(value) ? `${value}ms` : value);
    if (us === null) return `${name} ${operator} ${value}: expected a time, such as 1200ms or 3s`;
    const test = (index: number) => HOLDS[operator](store.columns.at[index] as number, us);
    return { matches: yield* matching(store, test), isLasting: true };
  }
  if (name === 'step' && isNumber(value)) {
    const test = (index: number) => HOLDS[operator](index, Number(value));
    return { matches: yield* matching(store, test), isLasting: true };
  }
  if (!fields.ofEvents.has(name)) return yield* compareStates(fields, comparison);
  const values = yield* fields.valuesOf(name);
  const test = testOf(comparison, values);
  if (typeof test === 'string') return test;
  const matches = yield* matching(store, (index) => test(values[index] as Values));
  return { matches, isLasting: false };
}

/** It holds after an event if it does for one of the named nodes. */
function* compareStates(fields: Fields, comparison: Comparison): Work<Compared | string> {
  const { store } = fields;
  const { name } = comparison;
  const { nodes, path } = placeOf(store.header.nodes, name);
  if (store.header.states === false)
    return `${name}: no row has this field, and no states are stored`;
  const ofAll = yield* fields.writesOf(path);
  const writes = ofAll.filter(({ node }) => nodes?.has(node) ?? true);
  if (writes.every(({ values }) => values.length === 0)) return unknown(fields, comparison, path);
  const test = testOf(
    comparison,
    ofAll.map(({ values }) => values),
  );
  if (typeof test === 'string') return test;
  const holding = new Set<number>();
  let next = 0;
  const matches = yield* matching(store, (index) => {
    for (let write = writes[next]; write && write.index <= index; write = writes[++next]) {
      if (test(write.values)) holding.add(write.node);
      else holding.delete(write.node);
    }
    return holding.size > 0;
  });
  return { matches, isLasting: true };
}

/** `n1.log` names a node, and `worker.step` each instance of a program. Null stands for all. */
function placeOf(
  all: readonly string[],
  name: string,
): { nodes: Set<number> | null; path: string } {
  const prefixes = all.map((node) =>
    [node, node.replace(/-\d+$/, '')].find((one) => name.startsWith(`${one}.`)),
  );
  const prefix = prefixes.find((one) => one !== undefined);
  if (prefix === undefined) return { nodes: null, path: name };
  const nodes = new Set(prefixes.flatMap((one, node) => (one === prefix ? node : [])));
  return { nodes, path: name.slice(prefix.length + 1) };
}

function unknown({ ofEvents, ofNodes }: Fields, comparison: Comparison, path: string): string {
  const { name } = comparison;
  if (path.endsWith('.length')) return `unknown field ${name}; only a list has a length`;
  const known = name === path ? ['at', 'time', 'step', ...ofEvents, ...ofNodes] : [...ofNodes];
  const others = known.filter((one) => one !== path);
  return `unknown field ${name}${asSelector(comparison) || didYouMean(path, others)}`;
}

/** The hint for `node=n1`, or ''. */
function asSelector({ name, operator, value }: Comparison): string {
  if (!selectors.includes(name)) return '';
  return `; did you mean ${operator === '!=' ? '-' : ''}${name}:${value}?`;
}

/** `all` are the values that the field ever has. `!=` needs the field to be there. */
function testOf(
  comparison: Comparison,
  all: readonly Values[],
): ((values: Values) => boolean) | string {
  const { name, operator, value } = comparison;
  const written = `${name} ${operator} ${value}`;
  const isOrder = operator !== '=' && operator !== '!=';
  if (!isNumber(value) && (isOrder || all.every((values) => values.every(isNumber)))) {
    return `${written}: expected a number`;
  }
  if (isOrder && !all.some((values) => values.some(isNumber))) {
    return `${written}: ${name} is never a number`;
  }
  const fits = (one: string): boolean =>
    isNumber(one) && isNumber(value)
      ? HOLDS[isOrder ? operator : '='](Number(one), Number(value))
      : !isOrder && one.toLowerCase() === value.toLowerCase();
  if (!isNumber(value) && !all.some((values) => values.some(fits)))
    return neverSeen(comparison, all);
  if (operator === '!=') return (values) => values.length > 0 && !values.some(fits);
  return (values) => values.some(fits);
}

/** The word may be misspelt, or be meant as a list or a pattern, so no count would answer it. */
function neverSeen(comparison: Comparison, all: readonly Values[]): string {
  const { name, value } = comparison;
  const seen = [...new Set(all.flat())];
  const listed = [...seen.slice(0, MOST_LISTED), ...(seen.length > MOST_LISTED ? ['…'] : [])];
  return `${name} is never ${value}; its values are ${listed.join(', ')}${asSelector(comparison)}`;
}
