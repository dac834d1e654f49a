/** What causal consistency demands of a whole list. The bad patterns see only its last element. */
import type { History, MicroOperation, Operation } from '../../../sim/history/index.ts';
import type { TransactionInput, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Finding } from '../eventual/finding.ts';
import { show } from '../model.ts';
import { clientText } from '../explain.ts';

/** By key and element: the position of the transaction that appended it, unless that failed. */
type Appends = ReadonlyMap<string, ReadonlyMap<Value, number>>;

/** A list has every append in the causal past of its read, none twice, and nothing invented. */
export function findWrongList(history: History): Finding {
  const appends = appendsIn(history);
  const pasts = pastsIn(history, appends);
  for (const [position, read] of history.entries()) {
    for (const [key, list] of listsIn(read)) {
      const wrong = (why: string, ...others: number[]) => ({
        positions: [...others, position],
        because: [`${clientText(read.client)} read ${key} as ${show(list)}, ${why}.`],
      });
      const elements = new Set(list);
      if (elements.size < list.length) return wrong('which has an element twice');
      const invented = list.find((element) => !appends.get(key)?.has(element));
      if (invented !== undefined) return wrong(`though no append of ${show(invented)} succeeded`);
      for (const [element, from] of appends.get(key) ?? []) {
        const { client, outcome } = item(history, from);
        if (from === position || outcome !== 'ok' || elements.has(element)) continue;
        if (from <= (item(pasts, position).get(client) ?? -1))
          return wrong(`though the append of ${show(element)} was in its causal past`, from);
      }
    }
  }
  return null;
}

function listsIn({ outcome, output }: Operation): (readonly [string, readonly Value[]])[] {
  if (outcome !== 'ok') return [];
  const reads = (output as readonly MicroOperation[]).filter(([kind]) => kind === 'r');
  return reads.map(([, key, list]) => [key, (list ?? []) as readonly Value[]]);
}

function appendsIn(history: History): Appends {
  const appends = new Map<string, Map<Value, number>>();
  for (const [position, { input, outcome }] of history.entries()) {
    for (const [kind, key, element] of (input as TransactionInput).ops) {
      if (kind !== 'append' || outcome === 'fail') continue;
      appends.set(key, (appends.get(key) ?? new Map<Value, number>()).set(element, position));
    }
  }
  return appends;
}

/** For each transaction and client: the client's last position in the transaction's causal past. */
function pastsIn(history: History, appends: Appends): Map<string, number>[] {
  const pasts = history.map(({ client }, position) => new Map([[client, position]]));
  const last = new Map<string, number>();
  const causes = history.map((operation, position) => {
    const before = last.get(operation.client) ?? position;
    last.set(operation.client, position);
    const read = listsIn(operation).flatMap(([key, list]) =>
      list.flatMap((element) => appends.get(key)?.get(element) ?? []),
    );
    return [before, ...read];
  });
  // A read may see an append that began after it, so one pass is not enough.
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const [position, past] of pasts.entries()) {
      for (const [client, at] of item(causes, position).flatMap((one) => [...item(pasts, one)])) {
        if (at <= (past.get(client) ?? -1)) continue;
        past.set(client, at);
        hasGrown = true;
      }
    }
  }
  return pasts;
}
