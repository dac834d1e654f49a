/** Builds the reads-from relation of a history whose written values are unique. */
import type { History, MicroOperation, TransactionInput, Value } from '../../sim/history/index.ts';
import { item } from './arrays.ts';
import { type Model, showKey, showValueKey, valueKey } from './model.ts';

/** The initial state of every key, as a source of reads. */
export const initialSource = -1;

/** An operation or transaction, with its external reads and its writes. */
export interface Node {
  /** Its index into the history. */
  readonly index: number;
  /** Sessions are numbered; a crashed operation is a session of its own. */
  readonly session: number;
  /** Its place in the session. */
  readonly sequence: number;
  /** The node that comes before it in its client's order, or -1. */
  readonly before: number;
  /** `from` is a node, or the initial state. */
  readonly reads: readonly { readonly key: string; readonly from: number }[];
  readonly writes: ReadonlySet<string>;
}

/** An anomaly of a single read, which no consistency level allows. */
export interface ReadAnomaly {
  readonly name:
    | 'thin-air read'
    | 'aborted read'
    | 'intermediate read'
    | 'future read'
    | 'internal inconsistency';
  readonly operations: readonly number[];
  readonly because: string;
}

export type Dependencies =
  | { readonly nodes: readonly Node[]; readonly sessionCount: number }
  | { readonly anomaly: ReadAnomaly }
  /** Not checkable: a value was written twice, or an operation does not report what it read. */
  | { readonly outside: string };

/** One step of an operation. `value` is undefined for a read without a result. */
interface Step {
  readonly key: string;
  readonly kind: 'r' | 'w';
  readonly value: unknown;
}

interface Writer {
  readonly index: number;
  readonly isLast: boolean;
}

export interface ReadRules {
  /** The value before the first write. Default: the model's initial value. */
  readonly initial?: Value;
  /**
   * Whether a transaction's reads of one key must agree. If not, each may return the latest
   * committed value.
   */
  readonly isRepeatable?: boolean;
  /** Whether a read may return any written value. It then depends on no writer. */
  readonly isDirty?: boolean;
}

/** O(n). A crashed operation is included only if another one read from it. */
export function dependenciesOf(
  history: History,
  model: Model | null,
  { initial = model?.initialValue ?? null, isRepeatable = true, isDirty = false }: ReadRules = {},
): Dependencies {
  const appends = ({ input }: History[number]) =>
    (input as TransactionInput).ops.some(([f]) => f === 'append');
  const hasLists = model === null && history.some(appends);
  // A read of a list reads from the append of its last element.
  const latest = (value: Value): Value =>
    hasLists && Array.isArray(value) ? ((value as readonly Value[]).at(-1) ?? initial) : value;
  const steps = history.map(({ input, output, outcome }) =>
    stepsOf(input, outcome === 'ok' ? output : undefined, model, latest),
  );
  const writers = new Map<string, Map<unknown, Writer>>();
  for (const [index, list] of steps.entries()) {
    if (list === null) return { outside: 'an operation does not report the value that it read' };
    for (const [place, step] of list.entries()) {
      if (step.kind !== 'w') continue;
      const values = writers.get(step.key) ?? new Map<unknown, Writer>();
      writers.set(step.key, values);
      const isLast = !list.some(
        (other, later) => later > place && other.kind === 'w' && other.key === step.key,
      );
      const isInitial = step.value === valueKey(initial);
      if (values.has(step.value) || isInitial) {
        return { outside: `a value of ${showKey(step.key)} is written twice` };
      }
      values.set(step.value, { index, isLast });
    }
  }
  const known = { history, steps: steps as Step[][], writers, initial: valueKey(initial), isDirty };
  return resolve(known, isRepeatable);
}

function stepsOf(
  input: unknown,
  output: unknown,
  model: Model | null,
  latest: (read: Value) => Value,
): Step[] | null {
  if (model === null) {
    const reported = output as readonly MicroOperation[] | undefined;
    const ops = reported ?? (input as TransactionInput).ops;
    return ops.map(([f, key, value]) => {
      if (f === 'r')
        return {
          key,
          kind: 'r',
          value: output === undefined ? undefined : valueKey(latest(value)),
        };
      return { key, kind: 'w', value: valueKey(value) };
    });
  }
  const access = model.access?.(input, output) ?? null;
  if (access === null || access.avoids !== undefined) return null;
  const key = model.partitionBy?.(input) ?? '';
  const steps: Step[] = [];
  if (access.observes !== undefined) {
    steps.push({ key, kind: 'r', value: valueKey(access.observes) });
  }
  if (access.produces !== undefined) {
    steps.push({ key, kind: 'w', value: valueKey(access.produces) });
  }
  return steps;
}

interface Known {
  readonly history: History;
  readonly steps: readonly (readonly Step[])[];
  readonly writers: ReadonlyMap<string, ReadonlyMap<unknown, Writer>>;
  readonly initial: unknown;
  readonly isDirty: boolean;
}

function resolve(known: Known, isRepeatable: boolean): Dependencies {
  const { history, steps } = known;
  const sources: { key: string; from: number }[][] = steps.map(() => []);
  for (const [index, list] of steps.entries()) {
    if (item(history, index).outcome === 'fail') continue;
    const seen = new Map<string, unknown>();
    const own = new Set<string>();
    for (const [place, { key, kind, value }] of list.entries()) {
      const before = seen.get(key);
      if (kind === 'w') own.add(key);
      if (value !== undefined) seen.set(key, value);
      if (kind === 'w' || value === undefined || (before === value && isRepeatable)) continue;
      if (before !== undefined && isRepeatable) {
        const did = own.has(key) ? 'written' : 'read';
        const what = `${valueText(key, value)} after it had ${did} ${showValueKey(before)}`;
        return anomaly('internal inconsistency', [index], what);
      }
      const from = sourceOf(known, index, place);
      if (typeof from === 'object') return from;
      if (from !== index) sources[index]?.push({ key, from });
    }
  }
  return number(history, steps, sources);
}

/** The writer of the value that a step read, as an index into the history, or an anomaly. */
function sourceOf(
  { history, steps, writers, initial, isDirty }: Known,
  index: number,
  place: number,
): number | Dependencies {
  const list = item(steps, index);
  const { key, value } = item(list, place);
  const writer = writers.get(key)?.get(value);
  const what = valueText(key, value);
  if (writer === undefined) {
    if (value === initial) return initialSource;
    return anomaly('thin-air read', [index], `${what}, which no one wrote`);
  }
  if (isDirty) return index;
  if (writer.index === index) {
    const isLater = list.some(
      (other, at) => at > place && other.kind === 'w' && other.key === key && other.value === value,
    );
    if (!isLater) return index;
    return anomaly('future read', [index], `${what}, which it only wrote later`);
  }
  const both = [writer.index, index];
  if (item(history, writer.index).outcome === 'fail') {
    return anomaly('aborted read', both, `${what}, whose writer failed`);
  }
  if (writer.isLast) return writer.index;
  return anomaly('intermediate read', both, `${what}, which its writer overwrote itself`);
}

/** Numbers the nodes: completed operations, and crashed ones that were read from. */
function number(
  history: History,
  steps: readonly (readonly Step[])[],
  sources: readonly (readonly { key: string; from: number }[])[],
): Dependencies {
  const happened = new Uint8Array(history.length);
  const queue: number[] = [];
  const mark = (index: number): void => {
    if (index < 0 || happened[index] === 1) return;
    happened[index] = 1;
    queue.push(index);
  };
  for (const [index, { outcome }] of history.entries()) if (outcome === 'ok') mark(index);
  for (let index = queue.pop(); index !== undefined; index = queue.pop()) {
    for (const { from } of sources[index] ?? []) mark(from);
  }
  const order = [...history.keys()].filter((index) => happened[index] === 1);
  order.sort((a, b) => item(history, a).invokedAt - item(history, b).invokedAt || a - b);
  const nodeOf = new Map(order.map((index, node) => [index, node]));
  const clients = new Map<string, { session: number; length: number; last: number }>();
  let sessionCount = 0;
  const nodes = order.map((index, node): Node => {
    const { client, outcome } = item(history, index);
    const known = clients.get(client);
    const reads = (sources[index] ?? []).map(({ key, from }) => ({
      key,
      from: from < 0 ? initialSource : (nodeOf.get(from) ?? initialSource),
    }));
    const writes = new Set(
      (steps[index] ?? []).flatMap(({ kind, key }) => (kind === 'w' ? [key] : [])),
    );
    const base = { index, before: known?.last ?? -1, reads, writes };
    if (outcome === 'info') {
      sessionCount += 1;
      return { ...base, session: sessionCount - 1, sequence: 0 };
    }
    const session = known ?? { session: sessionCount, length: 0, last: -1 };
    if (known === undefined) {
      sessionCount += 1;
      clients.set(client, session);
    }
    session.length += 1;
    session.last = node;
    return { ...base, session: session.session, sequence: session.length - 1 };
  });
  return { nodes, sessionCount };
}

function anomaly(
  name: ReadAnomaly['name'],
  operations: readonly number[],
  because: string,
): Dependencies {
  return { anomaly: { name, operations, because: `${name}: read ${because}.` } };
}

function valueText(key: string, value: unknown): string {
  return `${showValueKey(value)}${key === '' ? '' : ` of ${showKey(key)}`}`;
}
