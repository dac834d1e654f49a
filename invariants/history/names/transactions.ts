/** Plain names for the anomalies of Adya and Elle. */
import { canonical } from '../../../sim/engine/index.ts';
import type { MicroOperation, Operation, TransactionInput } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { label, clientText } from '../explain.ts';
import { show } from '../model.ts';
import type { Counterexample } from '../result.ts';
import { APPLIED_TWICE, DIRTY_READ, FUTURE_READ, INVENTED_VALUE } from './anomaly.ts';
import {
  LOST_UPDATE,
  LOST_WRITE,
  STALE_READ,
  named,
  type Anomaly,
  type Question,
} from './anomaly.ts';

type Words = readonly [name: string, what: string];

const stale: Words = [STALE_READ, 'a transaction missed a write that came before it'];
const reordered: Words = ['reordered transactions', 'a later transaction took effect first'];

const words: Readonly<Record<string, Words>> = {
  G0: ['dirty write', 'writes took effect in contradictory orders'],
  'G0-realtime': reordered,
  'G0-process': reordered,
  G1a: [DIRTY_READ, 'a transaction read what a failed one wrote'],
  G1b: ['intermediate read', 'a transaction saw only the first writes of another to a key'],
  G1c: ['circular information flow', "transactions depend on each other's writes"],
  'G1c-realtime': reordered,
  'G1c-process': reordered,
  'G-single': ['read skew', 'a transaction missed a write of another on which it depends'],
  'G-single-realtime': stale,
  'G-single-process': stale,
  'G2-item': ['write skew', "transactions missed each other's writes"],
  'G-nonadjacent': ['long fork', 'transactions saw writes in different orders'],
  'lost-update': [LOST_UPDATE, 'two transactions read the same version and both changed it'],
  'future-read': [FUTURE_READ, 'a transaction read what it wrote only later'],
  'thin-air-read': [INVENTED_VALUE, 'a transaction read what no one wrote to that key'],
  'duplicate-elements': [APPLIED_TWICE, 'a list has an element twice that was appended once'],
  'incompatible-order': ['incompatible order', 'neither of two reads of a list extends the other'],
  'dirty-update': ['dirty update', 'a transaction built on what a failed one wrote'],
  'fractured-read': ['fractured read', 'a transaction saw only some writes of another'],
  internal: ['internal inconsistency', 'a read contradicts earlier steps of its transaction'],
};

const MOST_NAMED = 4;

/** An anomaly without a plain name keeps its `term`. */
export function nameTransactions(term: string, found: Counterexample): Anomaly {
  const { history, positions, conflict } = found;
  const [name, what] = words[term] ?? [term, 'the level forbids how these transactions interleave'];
  const involved = history.filter((_, place) => conflict.includes(positions[place] ?? -1));
  const labels = involved.slice(0, MOST_NAMED).map((one) => label(one));
  if (involved.length > MOST_NAMED) labels.push(`${involved.length - MOST_NAMED} more`);
  const anomaly = named(name, `${what} (${labels.join(' and ')}).`, positions);
  return name === STALE_READ ? { ...anomaly, mayBe: [LOST_WRITE] } : anomaly;
}

/** Reads of registers reveal no order of the writes, and so no cycle. Real time may reveal it. */
export function staleRegister(
  { history, judge }: Question,
  answer: number,
  found: Counterexample,
): Anomaly | null {
  const reader = item(history, answer);
  for (const [kind, key, value] of reader.output as readonly MicroOperation[]) {
    if (kind !== 'r') continue;
    const [source, rival] = history.filter((one) => writesOf(one, key).includes(canonical(value)));
    if (source === undefined || rival !== undefined) continue;
    const newer = found.history.find(
      (one) => writesOf(one, key).length > 0 && precedes(source, one) && precedes(one, reader),
    );
    if (newer === undefined) continue;
    const alone = [
      withStep(source, ['w', key, 'old']),
      withStep(newer, ['w', key, 'new']),
      withStep(reader, ['r', key, 'old']),
    ];
    // The level may allow it.
    if (judge(alone).verdict !== 'invalid') continue;
    const text =
      `${clientText(reader.client)} read ${show(value)} from key ${key}, ` +
      `although ${label(newer)} was ` +
      'confirmed before.';
    return { ...named(STALE_READ, text, found.positions), mayBe: [LOST_WRITE] };
  }
  return null;
}

function writesOf({ input }: Operation, key: string): string[] {
  const steps = (input as TransactionInput).ops.filter(
    (step) => step[0] === 'w' && step[1] === key,
  );
  return steps.map(([, , value]) => canonical(value));
}

function precedes(first: Operation, second: Operation): boolean {
  return first.outcome === 'ok' && (first.completedAt ?? Infinity) < second.invokedAt;
}

function withStep(transaction: Operation, step: MicroOperation): Operation {
  return { ...transaction, input: { type: 'txn', ops: [step] }, output: [step] };
}
