/** Reads the transactions of Elle and Knossos, whose `:value` is a list of steps. */
import { isEqual } from '../../engine/index.ts';
import { toJson, type MicroOperation } from '../index.ts';
import type { LogEvent, Interpret } from './pairing.ts';
import { isNil, microOperations } from './values.ts';

/** What a model's transactions may consist of. */
const stepsOf: Readonly<Record<string, { readonly may: string; readonly what: string }>> = {
  'list-append': { may: 'append r', what: '[:append key element] and [:r key list]' },
  'rw-register': { may: 'w r', what: '[:w key value] and [:r key value]' },
};

/** `isNilUnknown`: a read of nil carries no information and is dropped. */
export function transactionInterpreter(object: string, isNilUnknown: boolean): Interpret {
  const { may = '', what = '' } = stepsOf[object] ?? {};
  const opsOf = (event: LogEvent, expect: Parameters<Interpret>[2]): MicroOperation[] | null => {
    const ops = microOperations(event.value);
    if (ops?.every(([f]) => may.split(' ').includes(f)) === true) return ops;
    expect(event, `a list of ${what} for the model ${object}`);
    return null;
  };
  return (invoked, completed, expect) => {
    const type = completed?.type ?? 'info';
    if (type !== 'ok' || completed === null) {
      if (type === 'fail' && isNil(invoked.value)) return null;
      const ops = opsOf(invoked, expect);
      const outcome = type === 'fail' ? 'fail' : 'info';
      return ops === null ? null : { input: inputOf(invoked, ops), outcome };
    }
    const reported = opsOf(completed, expect);
    if (reported === null) return null;
    const ops = isNil(invoked.value) ? reported : opsOf(invoked, expect);
    if (ops === null) return null;
    if (!agree(ops, reported)) {
      expect(completed, `the steps that it was invoked with, ${toJson(invoked.value)}`);
      return null;
    }
    const output = isNilUnknown
      ? reported.filter(([f, , value]) => f !== 'r' || value !== null)
      : reported;
    return { input: inputOf(invoked, output), outcome: 'ok', output };
  };
}

/** The transaction as it was invoked, without the results of its reads. */
function inputOf({ key }: LogEvent, ops: readonly MicroOperation[]): object {
  const asked = ops.map((step) => (step[0] === 'r' ? ['r', step[1], null] : step));
  return { type: 'txn', ...(key === undefined ? {} : { key }), ops: asked };
}

/** Whether the steps match. Reads may gain a value, and so may writes invoked without one. */
export function agree(
  ops: readonly MicroOperation[],
  reported: readonly MicroOperation[],
): boolean {
  return (
    ops.length === reported.length &&
    ops.every(([f, key, value], place) => {
      const [itsF, itsKey, its] = reported[place] ?? [];
      return (
        f === itsF && key === itsKey && (f === 'r' || value === null || isEqual(value, its ?? null))
      );
    })
  );
}
