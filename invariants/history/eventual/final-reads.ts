/** Convergence of objects other than registers: counters, strings, lists and accounts. */
import type { History, Operation, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { show, valueKey } from '../model.ts';
import { DIVERGENCE } from '../names/anomaly.ts';
import type { Finding } from './finding.ts';
import { clientText } from '../explain.ts';
import { NO_FINAL_READS } from '../undecided.ts';

type Step = readonly [kind: string, key: string, value: Value];
type Input = { readonly type: string; readonly key?: string; readonly ops?: readonly Step[] };

export function isRead({ input }: Operation): boolean {
  const { type, ops } = input as Input;
  return ops?.every(([kind]) => kind === 'r') ?? ['read', 'get', 'balances'].includes(type);
}

/** All reads of a key that begin at `quiescentAt` or later must return the same value. */
export function findDisagreement(history: History, quiescentAt: number): Finding {
  const first = new Map<string, { readonly position: number; readonly value: Value }>();
  let isCompared = false;
  for (const [position, read] of history.entries()) {
    if (read.outcome !== 'ok' || read.invokedAt < quiescentAt || !isRead(read)) continue;
    for (const [key, value] of valuesIn(read)) {
      const earlier = first.get(key) ?? { position, value };
      first.set(key, earlier);
      isCompared ||= earlier.position < position;
      if (valueKey(earlier.value) === valueKey(value)) continue;
      const reader = clientText(item(history, earlier.position).client);
      const one = `${reader} read ${key} as ${show(earlier.value)}`;
      const both = `${one} and ${clientText(read.client)} as ${show(value)}`;
      const because = `${both}, though all updates had finished.`;
      return { name: DIVERGENCE, positions: [earlier.position, position], because: [because] };
    }
  }
  return isCompared ? null : NO_FINAL_READS.secondRead;
}

function valuesIn({ input, output }: Operation): (readonly [key: string, value: Value])[] {
  const { type, key = '' } = input as Input;
  if (type === 'balances') return Object.entries(output as Readonly<Record<string, Value>>);
  if (type !== 'txn') return [[key, output as Value]];
  return (output as readonly Step[]).map(([, name, list]) => [name, list ?? []]);
}
