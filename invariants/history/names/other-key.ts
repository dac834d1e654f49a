/** An invented value is often one that belongs to another key, which is the whole diagnosis. */
import { canonical } from '../../../sim/engine/index.ts';
import type { History, MicroOperation, Operation, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { clientText } from '../explain.ts';
import { show } from '../model.ts';
import { INVENTED_VALUE, type Anomaly } from './anomaly.ts';

type KeyedValue = readonly [key: string | undefined, value: Value];

/** The fields that the inputs of registers, sets, queues and transactions have. */
interface Input {
  readonly key?: string;
  readonly value?: Value;
  readonly from?: Value;
  readonly to?: Value;
  readonly ops?: readonly MicroOperation[];
}

/** Adds the write of an invented value to another key, if the history has one. */
export function withOtherKey(anomaly: Anomaly, history: History): Anomaly {
  if (anomaly.key !== INVENTED_VALUE) return anomaly;
  const { message, positions, conflict = positions } = anomaly;
  for (const reader of conflict.map((position) => item(history, position))) {
    for (const [key, value] of readsOf(reader)) {
      const writes = writesOfValue(history, value);
      if (writes.some((write) => write.key === key)) continue;
      const write = writes.findLast(({ operation }) => mayBeSeen(operation, reader));
      if (write === undefined) continue;
      const writer = clientText(write.operation.client);
      return {
        ...anomaly,
        message: `${message} But ${writer} wrote ${show(value)} to another key, ${write.key}.`,
        positions: [...new Set([...positions, write.position])].toSorted((a, b) => a - b),
        conflict,
      };
    }
  }
  return anomaly;
}

function mayBeSeen({ outcome, invokedAt }: Operation, reader: Operation): boolean {
  return outcome !== 'fail' && invokedAt <= (reader.completedAt ?? Infinity);
}

interface Write {
  readonly operation: Operation;
  readonly position: number;
  readonly key: string | undefined;
}

function writesOfValue(history: History, value: Value): Write[] {
  const wanted = canonical(value);
  return history.flatMap((operation, position) =>
    writesOf(operation)
      .filter(([, written]) => canonical(written) === wanted)
      .map(([key]) => ({ operation, position, key })),
  );
}

function writesOf({ input }: Operation): KeyedValue[] {
  const { key, to, value = to, ops } = input as Input;
  if (ops !== undefined) return ops.filter(([kind]) => kind !== 'r').map(keyedValueOf);
  return value === undefined ? [] : [[key, value]];
}

/** A read of a list or a set also reads each element. */
function readsOf({ input, output, outcome }: Operation): KeyedValue[] {
  if (outcome !== 'ok') return [];
  const { key, from, ops } = input as Input;
  const isSwap = (output as { readonly swapped?: boolean } | null)?.swapped === true;
  const whole: KeyedValue[] =
    ops === undefined
      ? [[key, (isSwap ? from : output) as Value]]
      : (output as readonly MicroOperation[]).filter(([kind]) => kind === 'r').map(keyedValueOf);
  return whole.flatMap(withElements).filter(([, value]) => value !== null && value !== undefined);
}

function withElements([key, value]: KeyedValue): KeyedValue[] {
  const elements: readonly Value[] = Array.isArray(value) ? value : [];
  return [value, ...elements].map((one) => [key, one]);
}

function keyedValueOf([, key, value]: MicroOperation): KeyedValue {
  return [key, value];
}
