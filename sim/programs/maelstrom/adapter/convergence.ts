/** Checks that a round of final reads has all confirmed data, on every node. */
import { anomalyOfSet, firstOf, inWholeHistory } from '../../../../invariants/history/index.ts';
import type { ClientHistory, Operation } from '../../../history/index.ts';
import { isAnomaly } from '../workloads/checked.ts';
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
  /** Checks the history with only the final reads of these clients. */
  const checkWith = (clients: readonly string[], check: (part: ClientHistory) => Verdict) => {
    const positions = [...history.keys()].filter((position) => {
      const { client, invokedAt, outcome } = history[position] as Operation;
      return invokedAt < roundUs || (clients.includes(client) && outcome === 'ok');
    });
    const verdict = check(positions.map((position) => history[position] as ClientHistory[number]));
    return isAnomaly(verdict) ? inWholeHistory(verdict, positions) : verdict;
  };
  if (converges === 'sum') {
    return checkWith(readers, (part) => test.workload.check(part, test.settings, roundUs));
  }
  const held = history.flatMap(({ input, output, invokedAt }) =>
    invokedAt >= roundUs && output !== undefined ? test.kind.shownBy(input, output as Body) : [],
  );
  const verdicts = readers.map((reader) =>
    checkWith([reader], (part) => findLost(test, part, hostOf(test, reader), roundUs, held)),
  );
  return firstOf(verdicts.filter(isAnomaly));
}

/** The keys that any operation has tried to write, in ascending order. */
export function writtenKeys({ kind }: Test, history: ClientHistory): number[] {
  const keys = history.flatMap(({ input }) => kind.writtenBy(input).map(([key]) => key));
  return [...new Set(keys)].toSorted((a, b) => a - b);
}

type SetOperation = Operation & { readonly position: number };

/** Each log or list is also a growing set. `held`: what any node has in this round. */
function findLost(
  test: Test,
  history: ClientHistory,
  host: string,
  roundUs: number,
  held: readonly Item[],
): Anomaly | null {
  const all: Anomaly[] = [];
  const { hasKeys } = test.kind;
  for (const key of hasKeys ? writtenKeys(test, history) : [0]) {
    const operations = asSet(test, history, key, roundUs);
    const name = `the final read${hasKeys ? ` of key ${key}` : ''} through ${host}`;
    const elsewhere = new Set(held.filter(([own]) => own === key).map(([, value]) => value));
    const found = anomalyOfSet(operations, name, elsewhere);
    const positions = operations.map(({ position }) => position);
    if (isAnomaly(found)) all.push(inWholeHistory(found, positions));
  }
  return firstOf(all);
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
