/** Grow-only sets: linearizability in time linear in the size of the reads, without a search. */
import type { SetInput, SetOutput, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import {
  type Contradiction,
  type Foreseen,
  type Judgement,
  show,
  showValueKey,
  valueKey,
} from '../model.ts';

type Operations = readonly Foreseen<SetInput, SetOutput>[];

/** An interval from the call of one operation to the return of another. */
interface Span {
  /** Times are positions in the order of events; an operation of -1 stands for none. */
  from: number;
  fromOf: number;
  to: number;
  toOf: number;
}

/** The moment at which an element enters the set. */
interface Element extends Span {
  readonly value: Value;
  /** The add that was invoked first. */
  add: number;
  /** Whether it was certainly added. Otherwise it was added only if a read saw it. */
  isThere: boolean;
  /** The group of reads that found it first, or -1. */
  group: number;
}

interface Read extends Span {
  readonly elements: ReadonlySet<unknown>;
}

/**
 * Without removals each element enters once, and a read of the whole set comes after all elements
 * that it found and before all others. Reads are therefore ordered by size, with the elements
 * between them, and each needs a moment in that order. Null if the history has a removal, or an add
 * that reports whether it changed the set.
 */
export function checkGrowingSet(
  operations: Operations,
  initial: readonly Value[],
): Judgement | null {
  const elements = new Map<unknown, Element>();
  for (const value of initial) {
    const span = { from: -2, fromOf: -1, to: -1, toOf: -1 };
    elements.set(valueKey(value), { value, add: -1, isThere: true, group: -1, ...span });
  }
  const reads: Read[] = [];
  for (const [index, { input, output, call, return: end }] of operations.entries()) {
    const isReported = end < Infinity && output !== undefined && output !== null;
    if (input.type === 'remove' || (input.type === 'add' && isReported)) return null;
    if (input.type === 'add') enter(elements, input.value, index, call, end);
    if (input.type !== 'read' || !isReported) continue;
    if (!Array.isArray(output)) return null;
    const found = new Set((output as readonly Value[]).map(valueKey));
    reads.push({ elements: found, from: call, fromOf: index, to: end, toOf: index });
  }
  const wrong = lookInside(elements, operations);
  if (wrong !== null) return wrong;
  reads.sort((a, b) => a.elements.size - b.elements.size || a.from - b.from);
  return groupReads(reads, elements) ?? findMoments(reads, elements);
}

function enter(
  elements: Map<unknown, Element>,
  value: Value,
  index: number,
  call: number,
  end: number,
): void {
  const key = valueKey(value);
  const element = elements.get(key);
  const isThere = end < Infinity;
  if (element === undefined) {
    const span = { from: call, fromOf: index, to: end, toOf: isThere ? index : -1 };
    elements.set(key, { value, add: index, isThere, group: -1, ...span });
    return;
  }
  // With several adds of one value, it enters between the earliest call and the earliest return.
  if (call < element.from) Object.assign(element, { from: call, fromOf: index, add: index });
  if (end < element.to) Object.assign(element, { to: end, toOf: index });
  element.isThere ||= isThere;
}

/** Narrows the moment at which each element entered, from the results of `contains`. */
function lookInside(
  elements: ReadonlyMap<unknown, Element>,
  operations: Operations,
): Contradiction | null {
  for (const [index, { input, output, call, return: end }] of operations.entries()) {
    if (input.type !== 'contains' || typeof output !== 'boolean' || end === Infinity) continue;
    const element = elements.get(valueKey(input.value));
    if (element === undefined) {
      if (!output) continue;
      return { conflict: [index], because: (label) => [`${label(index)}, which no one added.`] };
    }
    if (output) {
      element.isThere = true;
      if (end < element.to) Object.assign(element, { to: end, toOf: index });
    } else if (call > element.from) Object.assign(element, { from: call, fromOf: index });
  }
  return null;
}

/** Groups equal reads. Each group must contain all elements of the smaller ones. */
function groupReads(
  reads: readonly Read[],
  elements: ReadonlyMap<unknown, Element>,
): Contradiction | null {
  const finders = new Map<unknown, Read>();
  let known = 0;
  for (const read of reads) {
    for (const key of read.elements) {
      const element = elements.get(key);
      if (element === undefined) {
        const { toOf: reader } = read;
        const what = showValueKey(key);
        return {
          conflict: [reader],
          because: (label) => [`${label(reader)} holds ${what}, which no one added.`],
        };
      }
      if (finders.has(key)) continue;
      finders.set(key, read);
      element.group = read.elements.size;
      known += 1;
    }
    if (known === read.elements.size) continue;
    for (const [key, other] of finders) {
      if (read.elements.has(key)) continue;
      const mine = [...read.elements].find((found) => !other.elements.has(found));
      return incomparable(other, read, elements.get(key), elements.get(mine), elements);
    }
  }
  return null;
}

function incomparable(
  one: Read,
  other: Read,
  first: Element | undefined,
  second: Element | undefined,
  elements: ReadonlyMap<unknown, Element>,
): Contradiction {
  return {
    conflict: [one.toOf, other.toOf],
    context: addsOf([...one.elements, ...other.elements], elements),
    because: (label) => [
      `${label(one.toOf)} holds ${show(first?.value)} and not ${show(second?.value)}.`,
      `${label(other.toOf)} holds ${show(second?.value)} and not ${show(first?.value)}.`,
      'Nothing was removed, so neither can have come first.',
    ],
  };
}

function addsOf(keys: Iterable<unknown>, elements: ReadonlyMap<unknown, Element>): number[] {
  return [...keys].flatMap((key) => {
    const add = elements.get(key)?.add ?? -1;
    return add < 0 ? [] : [add];
  });
}

/** Blocks of elements and reads, in the order that the reads force. A block itself is unordered. */
function* blocksOf(
  reads: readonly Read[],
  elements: ReadonlyMap<unknown, Element>,
): Generator<readonly (Element | Read)[]> {
  const found = [...elements.values()].filter(({ group }) => group >= 0);
  found.sort((a, b) => a.group - b.group);
  let [next, from] = [0, 0];
  while (from < reads.length) {
    const { size } = item(reads, from).elements;
    const start = next;
    while ((found[next]?.group ?? Infinity) <= size) next += 1;
    yield found.slice(start, next);
    const first = from;
    while (reads[from]?.elements.size === size) from += 1;
    yield reads.slice(first, from);
  }
  yield [...elements.values()].filter(({ group, isThere }) => group < 0 && isThere);
}

/** Checks that each item can take effect after all items of the earlier blocks. */
function findMoments(reads: readonly Read[], elements: ReadonlyMap<unknown, Element>): Judgement {
  let latest: Element | Read | null = null;
  for (const block of blocksOf(reads, elements)) {
    let last: Element | Read | null = latest;
    for (const each of block) {
      if (each.from >= each.to) return tooLate(each, each, reads, elements);
      if (latest !== null && latest.from >= each.to) return tooLate(latest, each, reads, elements);
      if (last === null || each.from > last.from) last = each;
    }
    latest = last;
  }
  return 'valid';
}

/** `earlier` had to come first and began only after `later` had ended. */
function tooLate(
  earlier: Element | Read,
  later: Element | Read,
  reads: readonly Read[],
  elements: ReadonlyMap<unknown, Element>,
): Contradiction {
  const both = earlier === later ? [earlier] : [earlier, later];
  const shown = both.filter(isRead);
  const about = both.filter((one): one is Element => !isRead(one));
  // Two elements are ordered by a read that found only the first.
  const [first, second] = about;
  if (first !== undefined && second !== undefined) {
    shown.push(...reads.filter((read) => read.elements.size === first.group).slice(0, 1));
  }
  if (about.length === 0) {
    // The later of two reads lacks an element that the earlier one found.
    const [small, large] = shown;
    const key = [...(large?.elements ?? [])].find((one) => small?.elements.has(one) === false);
    about.push(...[elements.get(key)].filter((element) => element !== undefined));
  }
  const isLook = !isRead(earlier) && earlier.fromOf !== earlier.add;
  const certain = [later.toOf, ...shown.map(({ toOf }) => toOf), isLook ? earlier.fromOf : -1];
  const seen = shown.flatMap((read) => [...read.elements]);
  return {
    conflict: certain.filter((operation) => operation >= 0),
    context: addsOf([...seen, ...about.map(({ value }) => valueKey(value))], elements),
    because(label) {
      const order = `${label(later.toOf)} completed before ${label(earlier.fromOf)} was invoked.`;
      const isOrdered = later.toOf >= 0 && earlier.fromOf !== later.toOf;
      const found = shown.flatMap((read) =>
        about.map(({ value }) => {
          const holds = read.elements.has(valueKey(value)) ? 'holds' : 'lacks';
          return `${label(read.toOf)} ${holds} ${show(value)}.`;
        }),
      );
      return [...(isOrdered ? [order] : []), ...found, 'Nothing was ever removed.'];
    },
  };
}

function isRead(one: Element | Read): one is Read {
  return 'elements' in one;
}
