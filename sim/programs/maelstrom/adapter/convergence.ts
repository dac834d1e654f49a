/** Checks that a round of final reads has all confirmed data, on every node. */
import { findLostElement, set } from '../../../../invariants/history/index.ts';
import type { ClientHistory, Operation } from '../../../history/index.ts';
import type { Anomaly, Body, Verdict } from '../workloads/workload.ts';
import type { Item } from './kinds.ts';
import { hostOf, type Test } from './test.ts';

/** `readers`: the clients that have read everything since `roundUs`. */
export function checkRound(
  test: Test,
  history: ClientHistory,
  readers: readonly string[],
  roundUs: number,
): Verdict {
  const { converges } = test.kind;
  if (converges === null) return null;
  for (const reader of readers) {
    const positions = [...history.keys()].filter((position) => {
      const { client, invokedAt, outcome } = history[position] as Operation;
      return invokedAt < roundUs || (client === reader && outcome === 'ok');
    });
    const part = positions.map((position) => history[position] as ClientHistory[number]);
    const verdict =
      converges === 'sum'
        ? test.workload.check(part, test.settings, roundUs)
        : findLost(test, part, hostOf(test, reader), roundUs);
    if (typeof verdict === 'string') return verdict;
    if (verdict === null) continue;
    return { ...verdict, positions: verdict.positions.map((i) => positions[i] as number) };
  }
  return null;
}

/** The keys that any operation has tried to write, in ascending order. */
export function writtenKeys({ kind }: Test, history: ClientHistory): number[] {
  const keys = history.flatMap(({ input }) => kind.writtenBy(input).map(([key]) => key));
  return [...new Set(keys)].toSorted((a, b) => a - b);
}

type SetOperation = Operation & { readonly position: number };

/** Each log or list is also a growing set. */
function findLost(
  test: Test,
  history: ClientHistory,
  host: string,
  roundUs: number,
): Anomaly | null {
  const { hasKeys } = test.kind;
  for (const key of hasKeys ? writtenKeys(test, history) : [0]) {
    const operations = asSet(test, history, key, roundUs);
    const name = `the final read${hasKeys ? ` of key ${key}` : ''} through ${host}`;
    const found = findLostElement(operations, set(), name);
    if (found === null || typeof found === 'string') continue;
    const positions = found.positions.map((i) => (operations[i] as SetOperation).position);
    return { message: found.because.join(' '), positions };
  }
  return null;
}

/** The pages of the final read become one last read. */
function asSet(
  { kind }: Test,
  history: ClientHistory,
  key: number,
  roundUs: number,
): SetOperation[] {
  const valuesIn = (items: readonly Item[]): unknown[] =>
    items.filter(([own]) => own === key).map(([, value]) => value);
  const firstPage = JSON.stringify(kind.readOf(key));
  const operations: SetOperation[] = [];
  const held: unknown[] = [];
  for (const [position, operation] of history.entries()) {
    const { input, output, invokedAt } = operation;
    for (const value of valuesIn(kind.writtenBy(input))) {
      operations.push({ ...operation, position, input: { type: 'add', value }, output: null });
    }
    const shown = output === undefined ? [] : valuesIn(kind.shownBy(input, output as Body));
    const read = { ...operation, position, input: { type: 'read' } };
    if (invokedAt >= roundUs) {
      held.push(...shown);
      if (JSON.stringify(input) === firstPage) operations.push({ ...read, output: held });
    } else if (shown.length > 0 && input.type !== 'txn') {
      // What a transaction may see depends on its level, which its own checker knows.
      operations.push({ ...read, output: shown });
    }
  }
  return operations;
}
