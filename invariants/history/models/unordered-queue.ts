/** A queue that returns its elements in any order. */
import { canonical } from '../../../sim/engine/index.ts';
import type { QueueInput, QueueOutput, Value } from '../../../sim/history/index.ts';
import { type Foreseen, type Foresight, type Model } from '../model.ts';
import { checkUnorderedQueue } from '../rules/queue.ts';
import { queueWords } from './queue.ts';

interface Waiting {
  /** The elements not known to be dequeued, as sorted strings. */
  readonly elements: readonly string[];
  /** How many of them were taken by dequeues with an unknown result. */
  readonly taken: number;
}

type UnorderedQueue = Model<Waiting, QueueInput, QueueOutput>;

/** `dequeue` returns null exactly when the queue is empty, so null cannot be enqueued. */
export function unorderedQueue(initial: readonly Value[] = []): UnorderedQueue {
  return {
    name: 'unordered-queue',
    initial: { elements: initial.map(canonical).toSorted(byText), taken: 0 },
    step({ elements, taken }, input, output) {
      if (input.type === 'enqueue') {
        const element = canonical(input.value);
        const place = placeOf(elements, element);
        return { elements: elements.toSpliced(place, 0, element), taken };
      }
      const isTakenWhole = elements.length === taken;
      if (output === null) return isTakenWhole ? { elements: [], taken: 0 } : null;
      if (isTakenWhole) return null;
      if (output === undefined) return { elements, taken: taken + 1 };
      const element = canonical(output);
      const place = placeOf(elements, element);
      return elements[place] === element ? { elements: elements.toSpliced(place, 1), taken } : null;
    },
    keyOf: ({ elements, taken }) => `${taken}:${elements.join(',')}`,
    judge: (operations) => checkUnorderedQueue(operations, initial),
    foresee,
    initialValue: initial,
    ...queueWords,
  };
}

/** A crashed enqueue matters only if its element was seen, a dequeue only if the queue emptied. */
function foresee(operations: readonly Foreseen<QueueInput, QueueOutput>[]): Foresight<Waiting> {
  const seen = new Set<string>();
  let isEverEmpty = false;
  for (const { input, output } of operations) {
    if (input.type !== 'dequeue' || output === undefined) continue;
    if (output === null) isEverEmpty = true;
    else seen.add(canonical(output));
  }
  return {
    matters(operation) {
      const input = operations[operation]?.input;
      return input?.type === 'enqueue' ? seen.has(canonical(input.value)) : isEverEmpty;
    },
    take() {},
    undo() {},
    isDead: () => false,
  };
}

/** The index of the string in a sorted array, or where it would be inserted. */
function placeOf(sorted: readonly string[], text: string): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? '') < text) low = middle + 1;
    else high = middle;
  }
  return low;
}

function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
