/** A counter that is added to and read. */
import type { CounterInput, CounterOutput } from '../../../sim/history/index.ts';
import { type Model, show } from '../model.ts';
import { checkCounter } from '../rules/counter.ts';
import { foreseeCounter } from '../rules/foresee-counter.ts';
import { type Whole, plus } from './whole.ts';

/** A sum per key. An add may return the new sum. */
export function counter(initial?: number): Model<number, CounterInput, CounterOutput>;
/** Sums beyond 2^53 are bigints. */
export function counter(initial?: Whole): Model<Whole, CounterInput, CounterOutput>;
export function counter(initial: Whole = 0): Model<Whole, CounterInput, CounterOutput> {
  return {
    name: 'counter',
    initial,
    partitionBy: (input) => input.key ?? '',
    step(state, input, output) {
      const after = input.type === 'add' ? plus(state, input.by) : state;
      return output === undefined || output === null || output === after ? after : null;
    },
    isPure: (input) => input.type === 'read' || input.by === 0,
    foresee: foreseeCounter,
    judge: (operations) => checkCounter(operations, initial),
    distanceTo: ({ type }, output) =>
      type === 'read' && output !== null ? (sum) => (sum === output ? 0 : 1) : null,
    keyOf: String,
    describe(input, output) {
      const on = input.key === undefined ? '' : ` ${input.key}`;
      const answer = output === undefined || output === null ? '' : ` → ${show(output)}`;
      return input.type === 'read' ? `read${on}${answer}` : `add${on} ${input.by}${answer}`;
    },
  };
}
