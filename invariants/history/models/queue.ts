/** A first-in-first-out queue. */
import { canonical } from '../../../sim/engine/index.ts';
import type { QueueInput, QueueOutput, Value } from '../../../sim/history/index.ts';
import { type Model, show } from '../model.ts';
import { checkQueue } from '../rules/queue.ts';

/** A FIFO queue. `dequeue` returns null exactly when it is empty, so null cannot be enqueued. */
export function queue(
  initial: readonly Value[] = [],
): Model<readonly Value[], QueueInput, QueueOutput> {
  return {
    name: 'queue',
    initial,
    initialValue: initial,
    step(state, input, output) {
      if (input.type === 'enqueue') return [...state, input.value];
      const [head, ...rest] = state;
      if (output !== undefined && canonical(head ?? null) !== canonical(output)) return null;
      return rest;
    },
    isPure: (input, output) => input.type === 'dequeue' && output === null,
    judge: (operations) => checkQueue(operations, initial),
    ...queueWords,
  };
}

/** The `evidence` and `describe` of all queue models. */
export const queueWords: Pick<Model<unknown, QueueInput, QueueOutput>, 'evidence' | 'describe'> = {
  evidence(input, output) {
    if (input.type === 'enqueue') return { left: [input.value] };
    return { saw: output === undefined || output === null ? [] : [output] };
  },
  describe(input, output) {
    if (input.type === 'enqueue') return `enqueue ${show(input.value)}`;
    return `dequeue → ${output === undefined ? '?' : show(output)}`;
  },
};
