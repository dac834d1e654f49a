/** Checks that sets and queues neither lose nor invent elements. */
import type { History, Operation, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { label, clientText } from '../explain.ts';
import { type Model, show, valueKey } from '../model.ts';
import { DIRTY_READ, DIVERGENCE, INVENTED_VALUE, LOST_WRITE } from '../names/anomaly.ts';
import type { Finding, Wrong } from './finding.ts';
import { NO_FINAL_READS } from '../undecided.ts';

type Named = Required<Wrong>;

/** An element, and the operation that first showed it (-1 for an initial element). */
interface Known {
  readonly value: Value;
  readonly by: number;
}

const typeOf = ({ input }: Operation): string => (input as { readonly type: string }).type;

export function findLostElement(history: History, model: Model): Finding {
  const all = wrongElements(history, model);
  return typeof all === 'string' ? all : (all[0] ?? null);
}

/**
 * The last read must hold every element that was acknowledged or seen before it began. Returns the
 * first violation of each name, or why there is no verdict. `reader` is what they call that read,
 * and `elsewhere` has the elements of the other final reads.
 */
export function wrongElements(
  history: History,
  model: Model,
  reader = 'the last read',
  elsewhere: ReadonlySet<unknown> = new Set(),
): Named[] | string {
  const other = history.map(typeOf).find((type) => type !== 'add' && type !== 'read');
  if (other !== undefined) return `the check for convergent sets does not support ${other}`;
  const last = history.findLastIndex((each) => typeOf(each) === 'read' && each.outcome === 'ok');
  if (last < 0) return NO_FINAL_READS.read;
  return [
    ...unexpectedElements(history, model),
    ...missingElements(history, model, last, reader, elsewhere),
  ];
}

/** Every element must be dequeued at least once. This is decidable once the queue was empty. */
export function findUndelivered(history: History, model: Model): Finding {
  const [unexpected] = unexpectedElements(history, model);
  if (unexpected !== undefined) return unexpected;
  const taken = seenBy(history, model);
  const left = knownIn(history, model).filter(({ value }) => !taken.has(valueKey(value)));
  if (left.length === 0) return null;
  const dequeues = history.filter((each) => typeOf(each) === 'dequeue');
  const empty = dequeues.findLast(({ outcome, output }) => outcome === 'ok' && output === null);
  const lost = left.filter(({ by }) => empty !== undefined && endOf(history, by) < empty.invokedAt);
  if (empty === undefined || lost.length === 0) return NO_FINAL_READS.drain;
  if (lost.length <= dequeues.filter(({ outcome }) => outcome === 'info').length) {
    return 'dequeues without a response may have taken the missing elements';
  }
  const names = lost.slice(0, mostNamed).map(({ value }) => show(value));
  const more = lost.length > mostNamed ? ` and ${lost.length - mostNamed} more` : '';
  return {
    name: LOST_WRITE,
    positions: [...lost.flatMap(({ by }) => (by < 0 ? [] : by)), history.indexOf(empty)],
    because: [
      `${names.join(', ')}${more} had been enqueued before ${label(empty, model)} ` +
        'found the queue empty, and no dequeue returned that.',
    ],
  };
}

const mostNamed = 5;

function missingElements(
  history: History,
  model: Model,
  last: number,
  reader: string,
  elsewhere: ReadonlySet<unknown>,
): Named[] {
  const found = new Map<string, Named>();
  const confirmed = addedBy(
    history.filter(({ outcome }) => outcome === 'ok'),
    model,
  );
  const possible = addedBy(history, model);
  const final = item(history, last);
  const held = seenBy([final], model);
  for (const { value, by } of knownIn(history, model)) {
    if (held.has(valueKey(value)) || endOf(history, by) >= final.invokedAt) continue;
    const ifGone = confirmed.has(valueKey(value)) ? LOST_WRITE : DIRTY_READ;
    const name = elsewhere.has(value) ? DIVERGENCE : ifGone;
    if (found.has(name) || (name === DIRTY_READ && !possible.has(valueKey(value)))) continue;
    const witness = history[by];
    const how =
      witness === undefined
        ? 'was there at first'
        : `${typeOf(witness) === 'add' ? 'was added' : 'had been read'} by ` +
          clientText(witness.client);
    const because = [`${show(value)} ${how}, and ${reader} lacks it.`];
    found.set(name, { name, positions: by < 0 ? [last] : [by, last], because });
  }
  return [...found.values()];
}

/** The first result with an element that no one added, and the first with one whose add failed. */
export function unexpectedElements(history: History, model: Model): Named[] {
  const expected = addedBy(history, model);
  const failed = new Map<unknown, number>();
  for (const [index, each] of history.entries()) {
    if (each.outcome !== 'fail') continue;
    for (const value of valuesOf(each, model).left) failed.set(valueKey(value), index);
  }
  const found = new Map<string, Named>();
  for (const [index, read] of history.entries()) {
    for (const value of valuesOf(read, model).saw) {
      if (expected.has(valueKey(value))) continue;
      const add = failed.get(valueKey(value));
      const name = add === undefined ? INVENTED_VALUE : DIRTY_READ;
      if (found.has(name)) continue;
      const why =
        add === undefined
          ? 'which no one added'
          : `though ${label(item(history, add), model)} failed`;
      const because = [`${clientText(read.client)} got ${show(value)}, ${why}.`];
      found.set(name, { name, positions: add === undefined ? [index] : [add, index], because });
    }
  }
  return [...found.values()];
}

/** The initial elements, and those of the adds that did not fail. */
function addedBy(operations: History, model: Model): ReadonlySet<unknown> {
  const put = operations.flatMap((each) =>
    each.outcome === 'fail' ? [] : valuesOf(each, model).left,
  );
  return new Set([...initialOf(model), ...put].map(valueKey));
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
