/** Transactions executed one at a time: reads, writes and appends over many keys. */
import { canonical } from '../../../sim/engine/index.ts';
import type { TransactionInput, TransactionOutput, Value } from '../../../sim/history/index.ts';
import { type Model } from '../model.ts';

type Store = { readonly [key: string]: Value };

/** A history that is linearizable for this model is strictly serializable. */
export function transactions(
  initial: Value = null,
): Model<Store, TransactionInput, TransactionOutput> {
  return {
    name: 'transactions',
    initial: {},
    step(state, input, output) {
      const after: Record<string, Value> = { ...state };
      for (const [f, key, value] of output ?? input.ops) {
        const held = after[key] ?? initial;
        if (f === 'w') after[key] = value;
        else if (f === 'append') after[key] = [...((held ?? []) as readonly Value[]), value];
        else if (output !== undefined && !readsSame(held, value)) return null;
      }
      return after;
    },
    isPure: (input) => input.ops.every(([f]) => f === 'r'),
    keyOf: canonical,
  };
}

function readsSame(held: Value, reported: Value): boolean {
  const isEmpty = (value: Value): boolean =>
    value === null || (Array.isArray(value) && value.length === 0);
  return (isEmpty(held) && isEmpty(reported)) || canonical(held) === canonical(reported);
}
