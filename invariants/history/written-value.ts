/** Weak levels allow a store that keeps nothing, so some read must return a written value. */
import { canonical } from '../../sim/engine/index.ts';
import type { RunFact } from '../../sim/engine/index.ts';
import type { MicroOperation, Operation, Value } from '../../sim/history/index.ts';
import { valueKey } from './model.ts';

/** An operation in the vocabulary of the models. */
export type Call = Pick<Operation, 'input' | 'outcome' | 'output'>;

/** The fields of all models' inputs. */
interface Input {
  readonly type: string;
  readonly value?: Value;
  readonly from?: Value;
  readonly to?: Value;
  readonly by?: number | bigint;
  readonly opening?: number;
  readonly ops?: readonly MicroOperation[];
}

/** What the history's writes may have stored. */
interface Written {
  readonly values: ReadonlySet<unknown>;
  /** For sums, balances and texts, which no single write states: the result without any write. */
  readonly unchanged: Value | undefined;
}

const WRITES_OF_VALUE: ReadonlySet<string> = new Set(['write', 'put', 'append', 'add', 'enqueue']);

/** `initial` is the value before any write, if it is not the model's default. */
export function writeEvidence(
  history: readonly Call[],
  initial?: Value,
): 'read' | 'unread' | 'no write' {
  const confirmed = history.filter(({ outcome }) => outcome === 'ok');
  const values = new Set<unknown>();
  for (const call of history) for (const value of writtenBy(call)) values.add(valueKey(value));
  if (initial !== undefined) values.delete(valueKey(initial));
  const written = { values, unchanged: unchangedResult(confirmed, initial) };
  if (confirmed.some((call) => showsWrite(call, written))) return 'read';
  return confirmed.some(isWrite) ? 'unread' : 'no write';
}

export function writeFacts(history: readonly Call[]): RunFact[] {
  const evidence = writeEvidence(history);
  if (evidence === 'no write') return [];
  return [evidence === 'read' ? 'has-read-of-write' : 'no-read-of-write'];
}

function writtenBy({ input, outcome, output }: Call): Value[] {
  if (outcome === 'fail') return [];
  const { type, value = null, to = null, ops = [] } = input as Input;
  if (type === 'txn') return ops.flatMap(([kind, , one]) => (kind === 'r' ? [] : present(one)));
  if (type === 'cas') return fieldOf(output, 'swapped') === false ? [] : present(to);
  return WRITES_OF_VALUE.has(type) ? present(value) : [];
}

/** A read of null does not tell a deleted value from one that was never kept. */
function present(value: Value): Value[] {
  return value === null ? [] : [value];
}

function isWrite(call: Call): boolean {
  const { type, by = 0 } = call.input as Input;
  if (type === 'transfer') return fieldOf(call.output, 'transferred') !== false;
  return Number(by) !== 0 || writtenBy(call).length > 0;
}

function unchangedResult(confirmed: readonly Call[], initial?: Value): Value | undefined {
  for (const { input } of confirmed) {
    const { type, by } = input as Input;
    if (by !== undefined) return initial ?? 0;
    if (type === 'append') return initial ?? '';
    if (type !== 'transfer') continue;
    const firstRead = confirmed.find((call) => (call.input as Input).type === 'read');
    return initial ?? (firstRead?.output as Value | undefined);
  }
  return undefined;
}

function showsWrite(call: Call, { values, unchanged }: Written): boolean {
  const { type, value = null, from = null, by, opening } = call.input as Input;
  const output = (call.output ?? null) as Value;
  if (output === null) return false;
  const isWritten = (one: Value): boolean => values.has(valueKey(one));
  switch (type) {
    case 'read':
    case 'get':
    case 'dequeue':
      if (unchanged !== undefined) return canonical(output) !== canonical(unchanged);
      return partsOf(output).some(isWritten) || isWritten(output);
    case 'cas':
      return isWritten(fieldOf(output, 'swapped') === true ? from : fieldOf(output, 'saw'));
    case 'contains':
    case 'remove':
      return output === true && isWritten(value);
    case 'add':
      return by !== undefined && Number(output) !== Number(unchanged) + Number(by);
    case 'balances':
      return partsOf(output).some((balance) => balance !== opening);
    case 'txn':
      return Array.isArray(output) && readFromOthers(output).some(isWritten);
    default:
      return false;
  }
}

/** A transaction sees its own writes even if the store drops them at the commit. */
function readFromOthers(steps: readonly MicroOperation[]): Value[] {
  const overwritten = new Set<string>();
  const appended = new Set<string>();
  return steps.flatMap(([kind, key, value]) => {
    if (kind === 'w') overwritten.add(key);
    if (kind === 'append') appended.add(canonical([key, value]));
    if (kind !== 'r' || overwritten.has(key)) return [];
    return [value, ...partsOf(value).filter((one) => !appended.has(canonical([key, one])))];
  });
}

/** The elements of a list or a set, or the values of a read of all keys. */
function partsOf(value: Value): Value[] {
  return typeof value === 'object' && value !== null ? Object.values(value) : [];
}

function fieldOf(output: unknown, name: string): Value {
  return (output as Readonly<Record<string, Value>> | null | undefined)?.[name] ?? null;
}
