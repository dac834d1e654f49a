/** Infers the dependencies between transactions that append to lists and read them. */
import type {
  History,
  TransactionInput,
  TransactionOutput,
  Value,
} from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { show, showKey, valueKey } from '../model.ts';
import { type Edges, edgeKinds } from './levels.ts';
import { addEdge, addRealtimeEdges, addSessionEdges } from './order-edges.ts';
import type { Unread } from './unread.ts';

/** An anomaly that is not a cycle. */
interface Anomaly {
  readonly name: string;
  /** Indices into the history. */
  readonly operations: readonly number[];
  readonly because: string;
}

export interface Inference {
  /** Transactions that took place: indices into the history, in order of invocation. */
  readonly nodes: readonly number[];
  readonly edges: Edges;
  /** Per edge between transactions: the key it is about ('' for session and real time). */
  readonly keys: readonly string[];
  readonly anomalies: readonly Anomaly[];
  /** By key: the nodes whose appends were never read, so that their order is unknown. */
  readonly unread: readonly Unread[];
  /** By key: the transaction with the longest read, which shows the order of the versions. */
  readonly longestReader: ReadonlyMap<string, number>;
}

/** A list as one transaction read it, without its own appends. */
interface ExternalRead {
  readonly index: number;
  readonly key: string;
  readonly list: readonly Value[];
}

interface Append {
  readonly index: number;
  /** Whether it is the transaction's last append to the key. */
  isLast: boolean;
  /** The transaction's previous append to the key, if any. */
  readonly before: unknown;
}

type Appends = Map<string, Map<unknown, Append>>;

/**
 * Null if an element is appended twice, which prevents inference. `initial` is the initial content
 * of every list. Linear time.
 */
export function inferListAppend(
  history: History,
  initial: readonly Value[] = [],
): Inference | null {
  const appends = appendsOf(history, initial);
  if (appends === null) return null;
  const anomalies: Anomaly[] = [];
  const reads = history.flatMap((operation, index) => {
    if (operation.outcome !== 'ok') return [];
    const output = (operation.output ?? []) as TransactionOutput;
    return externalReads(output, index, initial, anomalies);
  });
  const happened = new Uint8Array(history.length);
  for (const [index, { outcome }] of history.entries()) if (outcome === 'ok') happened[index] = 1;
  const byKey = new Map<string, ExternalRead[]>();
  for (const read of reads) {
    const list = byKey.get(read.key);
    if (list === undefined) byKey.set(read.key, [read]);
    else list.push(read);
  }
  const longest = new Map<string, ExternalRead>();
  for (const [key, list] of byKey) {
    const longer = (a: ExternalRead, b: ExternalRead): ExternalRead =>
      b.list.length > a.list.length ? b : a;
    longest.set(key, list.reduce(longer));
  }
  for (const read of reads) {
    const top = longest.get(read.key);
    // A prefix of the longest read holds nothing new.
    if (top === undefined || (top !== read && isPrefix(read.list, top.list))) continue;
    for (const element of read.list) {
      const writer = appends.get(read.key)?.get(valueKey(element));
      if (writer !== undefined && item(history, writer.index).outcome === 'info') {
        happened[writer.index] = 1;
      }
    }
  }
  const nodes = [...history.keys()].filter((index) => happened[index] === 1);
  nodes.sort((a, b) => item(history, a).invokedAt - item(history, b).invokedAt || a - b);
  const nodeOf = new Int32Array(history.length).fill(-1);
  for (const [node, index] of nodes.entries()) nodeOf[index] = node;
  const edges: Edges = { from: [], to: [], kind: [] };
  const keys: string[] = [];
  const link = (from: number, to: number, kind: number, key: string): void => {
    const [a, b] = [nodeOf[from] ?? -1, nodeOf[to] ?? -1];
    if (a < 0 || b < 0 || a === b) return;
    addEdge(edges, a, b, kind);
    keys.push(key);
  };
  const unread: Unread[] = [];
  for (const key of new Set([...appends.keys(), ...byKey.keys()])) {
    const order = longest.get(key) ?? { index: -1, key, list: [] };
    const facts = { history, key, order, appends: appends.get(key) ?? new Map<unknown, Append>() };
    const unseen = inferKey(facts, byKey.get(key) ?? [], link, anomalies);
    const its = new Set(unseen.map((index) => nodeOf[index] ?? -1));
    its.delete(-1);
    if (its.size > 1) unread.push({ key, nodes: [...its] });
  }
  addSessionEdges(history, nodes, edges);
  addRealtimeEdges(history, nodes, edges);
  const longestReader = new Map([...longest].map(([key, { index }]) => [key, index]));
  return { nodes, edges, keys, anomalies, unread, longestReader };
}

function appendsOf(history: History, initial: readonly Value[]): Appends | null {
  const appends: Appends = new Map();
  const there = new Set(initial.map(valueKey));
  for (const [index, { input }] of history.entries()) {
    const own = new Map<string, unknown>();
    for (const [f, key, element] of (input as TransactionInput).ops) {
      if (f !== 'append') continue;
      const elements = appends.get(key) ?? new Map<unknown, Append>();
      appends.set(key, elements);
      const id = valueKey(element);
      if (elements.has(id) || there.has(id)) return null;
      const before = own.get(key);
      const earlier = before === undefined ? undefined : elements.get(before);
      if (earlier !== undefined) earlier.isLast = false;
      elements.set(id, { index, isLast: true, before });
      own.set(key, id);
    }
  }
  return appends;
}

/**
 * A transaction's reads of other transactions' appends. A read that contradicts its own steps is an
 * `internal` anomaly, and a read of its own later append is a `future-read`.
 */
function externalReads(
  output: TransactionOutput,
  index: number,
  initial: readonly Value[],
  anomalies: Anomaly[],
): ExternalRead[] {
  const found: ExternalRead[] = [];
  const known = new Map<string, { base: readonly Value[] | null; own: Value[] }>();
  const report = (name: string, because: string): void => {
    const what = `${name}: a transaction read ${because}.`;
    anomalies.push({ name, operations: [index], because: what });
  };
  for (const [place, [f, key, value]] of output.entries()) {
    const state = known.get(key) ?? { base: null, own: [] };
    known.set(key, state);
    if (f === 'append') state.own.push(value);
    if (f !== 'r') continue;
    const list = Array.isArray(value) ? (value as readonly Value[]) : [];
    const reported = `${show(list)} from ${showKey(key)}`;
    const early = futureElement(output, place, key, list);
    if (early !== undefined) {
      report('future-read', `${reported}, and appended ${show(early)} only afterwards`);
    }
    const endsInOwn = endsWith(list, state.own);
    const others = endsInOwn ? list.slice(0, list.length - state.own.length) : list;
    if (!endsInOwn || (state.base !== null && !isSame(others, state.base))) {
      report('internal', `${reported}, which contradicts its own earlier reads or appends`);
    }
    if (state.base !== null && isSame(others, state.base)) continue;
    state.base = others;
    if (isPrefix(initial, others)) {
      found.push({ index, key, list: others.slice(initial.length) });
    } else {
      report('incompatible-order', `${reported}, which began as ${show(initial)}`);
    }
  }
  return found;
}

/** An element of the list that the transaction appends only after it has read it. */
function futureElement(
  output: TransactionOutput,
  place: number,
  key: string,
  list: readonly Value[],
): Value | undefined {
  for (let later = place + 1; later < output.length; later += 1) {
    const [f, other, element] = item(output, later);
    if (f !== 'append' || other !== key) continue;
    if (list.some((seen) => sameElement(seen, element))) return element;
  }
  return undefined;
}

/** What is known of one key: `order` is its longest read. */
interface KeyFacts {
  readonly history: History;
  readonly key: string;
  readonly order: ExternalRead;
  readonly appends: ReadonlyMap<unknown, Append>;
}

/**
 * Infers the edges of one key. The longest read gives the version order, and all other reads must
 * be prefixes of it. Returns the history indices of transactions with unread appends, possibly with
 * duplicates.
 */
function inferKey(
  { history, key, order: longest, appends }: KeyFacts,
  reads: readonly ExternalRead[],
  link: (from: number, to: number, kind: number, key: string) => void,
  anomalies: Anomaly[],
): number[] {
  const order = longest.list;
  const report = (name: string, operations: number[], because: string): void => {
    anomalies.push({ name, operations, because: `${name}: ${because}` });
  };
  const writers = order.map((element) => appends.get(valueKey(element))?.index ?? -1);
  const observed = new Set<unknown>(order.map(valueKey));
  const reportDuplicate = (index: number): void =>
    report('duplicate-elements', [index], `a read of ${showKey(key)} holds an element twice.`);
  const reportInvented = (index: number, element: Value | undefined): void => {
    const what = `a transaction read ${show(element)} in ${showKey(key)}`;
    report('thin-air-read', [index], `${what}, which no one appended.`);
  };
  if (observed.size < order.length) reportDuplicate(longest.index);
  for (const [place, element] of order.entries()) {
    const append = appends.get(valueKey(element));
    const before = place === 0 ? undefined : valueKey(order[place - 1] ?? null);
    if (append?.before === undefined || append.before === before) continue;
    const because = `${showKey(key)} holds ${show(element)} out of its transaction's order.`;
    report('incompatible-order', [append.index, longest.index], because);
  }
  const firstFailed = writers.findIndex((index) => history[index]?.outcome === 'fail');
  const firstUnknown = writers.indexOf(-1);
  for (let place = 1; place < order.length; place += 1) {
    const [before, after] = [writers[place - 1] ?? -1, writers[place] ?? -1];
    link(before, after, edgeKinds.ww, key);
    if (before < 0 || after < 0 || history[before]?.outcome !== 'fail') continue;
    if (history[after]?.outcome === 'fail') continue;
    report(
      'dirty-update',
      [before, after],
      `an element of ${showKey(key)} follows one that failed.`,
    );
  }
  const newest = writers.at(-1) ?? -1;
  const unobserved = [...appends].filter(
    ([id, { index }]) => !observed.has(id) && history[index]?.outcome !== 'fail',
  );
  for (const [, { index }] of unobserved) if (newest >= 0) link(newest, index, edgeKinds.ww, key);
  const updates = new Map<number, number>();
  for (const { index, list } of reads) {
    if (!isPrefix(list, order)) {
      const operations = [longest.index, index];
      report(
        'incompatible-order',
        operations,
        `reads of ${showKey(key)} return ${show(order)} and ${show(list)}.`,
      );
      // Read uncommitted allows that, so the longest read does not speak for this one.
      if (new Set(list.map(valueKey)).size < list.length) reportDuplicate(index);
      const invented = list.find((element) => !appends.has(valueKey(element)));
      if (invented !== undefined) reportInvented(index, invented);
      continue;
    }
    const end = list.length;
    const what = (place: number): string =>
      `a transaction read ${show(order[place])} in ${showKey(key)},`;
    if (firstUnknown >= 0 && firstUnknown < end) reportInvented(index, order[firstUnknown]);
    if (firstFailed >= 0 && firstFailed < end) {
      const operations = [writers[firstFailed] ?? index, index];
      report('G1a', operations, `${what(firstFailed)} whose transaction failed.`);
    }
    const last = end === 0 ? undefined : appends.get(valueKey(list[end - 1] ?? null));
    if (last !== undefined && !last.isLast && last.index !== index) {
      const because = `${what(end - 1)} in the middle of the transaction that appended it.`;
      report('G1b', [last.index, index], because);
    }
    if (end > 0) link(writers[end - 1] ?? -1, index, edgeKinds.wr, key);
    if (end < order.length) link(index, writers[end] ?? -1, edgeKinds.rw, key);
    const isWriter = (item(history, index).input as TransactionInput).ops.some(
      ([f, k]) => f === 'append' && k === key,
    );
    for (const [, append] of end < order.length ? [] : unobserved) {
      link(index, append.index, edgeKinds.rw, key);
      if (isWriter) link(index, append.index, edgeKinds.rival, key);
    }
    if (!isWriter) continue;
    const rival = updates.get(end);
    if (rival !== undefined && rival !== index) {
      report(
        'lost-update',
        [rival, index],
        `two transactions read the same ${showKey(key)} and both append to it.`,
      );
    }
    updates.set(end, index);
  }
  return unobserved.map(([, { index }]) => index);
}

function isSame(a: readonly Value[], b: readonly Value[]): boolean {
  return a.length === b.length && isPrefix(a, b);
}

function isPrefix(a: readonly Value[], b: readonly Value[]): boolean {
  return a.length <= b.length && a.every((element, i) => sameElement(element, b[i]));
}

function endsWith(list: readonly Value[], end: readonly Value[]): boolean {
  const start = list.length - end.length;
  return start >= 0 && end.every((element, i) => sameElement(element, list[start + i]));
}

function sameElement(a: Value, b: Value | undefined): boolean {
  return a === b || (b !== undefined && valueKey(a) === valueKey(b));
}
