/** Checks that sets and queues neither lose nor invent elements. */
import type { History, Operation, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { label } from '../explain.ts';
import { type Model, show, valueKey } from '../model.ts';
import type { Finding } from './finding.ts';

/** An element, and the operation that first showed it (-1 for an initial element). */
interface Known {
  readonly value: Value;
  readonly by: number;
}

const typeOf = ({ input }: Operation): string => (input as { readonly type: string }).type;

/**
 * The last read must hold every element that was acknowledged or seen before it began. The finding
 * calls that read `name`.
 */
export function findLostElement(history: History, model: Model, name = 'the last read'): Finding {
  const other = history.map(typeOf).find((type) => type !== 'add' && type !== 'read');
  if (other !== undefined) return `the check for convergent sets does not support ${other}`;
  const last = history.findLastIndex((each) => typeOf(each) === 'read' && each.outcome === 'ok');
  if (last < 0) return 'the history has no read';
  return findUnexpected(history, model) ?? findMissing(history, model, last, name);
}

/** Every element must be dequeued at least once. This is decidable once the queue was empty. */
export function findUndelivered(history: History, model: Model): Finding {
  const unexpected = findUnexpected(history, model);
  if (unexpected !== null) return unexpected;
  const taken = seenBy(history, model);
  const left = knownIn(history, model).filter(({ value }) => !taken.has(valueKey(value)));
  if (left.length === 0) return null;
  const dequeues = history.filter((each) => typeOf(each) === 'dequeue');
  const empty = dequeues.findLast(({ outcome, output }) => outcome === 'ok' && output === null);
  const lost = left.filter(({ by }) => empty !== undefined && endOf(history, by) < empty.invokedAt);
  if (empty === undefined || lost.length === 0) return 'the run ended before the queue was drained';
  if (lost.length <= dequeues.filter(({ outcome }) => outcome === 'info').length) {
    return 'dequeues without a response may have taken the missing elements';
  }
  const names = lost.slice(0, mostNamed).map(({ value }) => show(value));
  const more = lost.length > mostNamed ? ` and ${lost.length - mostNamed} more` : '';
  return {
    positions: [...lost.flatMap(({ by }) => (by < 0 ? [] : by)), history.indexOf(empty)],
    because: [
      `${names.join(', ')}${more} had been enqueued before ${label(empty, model)} ` +
        'found the queue empty, and no dequeue returned that.',
    ],
  };
}

const mostNamed = 5;

function findMissing(history: History, model: Model, last: number, name: string): Finding {
  const final = item(history, last);
  const held = seenBy([final], model);
  for (const { value, by } of knownIn(history, model)) {
    if (held.has(valueKey(value)) || endOf(history, by) >= final.invokedAt) continue;
    const witness = history[by];
    const how =
      witness === undefined
        ? 'was there at first'
        : `${typeOf(witness) === 'add' ? 'was added' : 'had been read'} by ${witness.client}`;
    const because = [`${show(value)} ${how}, and ${name} lacks it.`];
    return { positions: by < 0 ? [last] : [by, last], because };
  }
  return null;
}

/** Finds a result with an element that was never added, or only by a failed operation. */
function findUnexpected(history: History, model: Model): Finding {
  const put = history.flatMap((each) =>
    each.outcome === 'fail' ? [] : valuesOf(each, model).left,
  );
  const expected = new Set([...initialOf(model), ...put].map(valueKey));
  for (const [index, read] of history.entries()) {
    const value = valuesOf(read, model).saw.find((each) => !expected.has(valueKey(each)));
    if (value === undefined) continue;
    const failed = history.findIndex((each) =>
      valuesOf(each, model).left.some((other) => valueKey(other) === valueKey(value)),
    );
    const found = `${read.client} got ${show(value)}`;
    if (failed < 0) return { positions: [index], because: [`${found}, which no one added.`] };
    const because = [`${found}, though ${label(item(history, failed), model)} failed.`];
    return { positions: [failed, index], because };
  }
  return null;
}

function knownIn(history: History, model: Model): Known[] {
  const known = new Map(initialOf(model).map((value) => [valueKey(value), { value, by: -1 }]));
  for (const [by, operation] of history.entries()) {
    if (operation.outcome !== 'ok') continue;
    const { left, saw } = valuesOf(operation, model);
    for (const value of [...left, ...saw]) {
      const earlier = known.get(valueKey(value));
      if (earlier === undefined || endOf(history, earlier.by) > endOf(history, by)) {
        known.set(valueKey(value), { value, by });
      }
    }
  }
  return [...known.values()];
}

function seenBy(operations: History, model: Model): ReadonlySet<unknown> {
  return new Set(operations.flatMap((each) => valuesOf(each, model).saw).map(valueKey));
}

function valuesOf(
  { input, output, outcome }: Operation,
  model: Model,
): { readonly left: readonly Value[]; readonly saw: readonly Value[] } {
  return { left: [], saw: [], ...model.evidence?.(input, outcome === 'ok' ? output : undefined) };
}

function initialOf(model: Model): readonly Value[] {
  return (model.initialValue ?? []) as readonly Value[];
}

function endOf(history: History, index: number): number {
  return index < 0 ? -Infinity : (item(history, index).completedAt ?? Infinity);
}
