/** Breaks the symmetry between operations with equal effects (R7). */
import { at } from '../arrays.ts';
import type { Partition } from './partition.ts';

/**
 * Of the completed operations in one class, the one that returns first is taken first. Any order
 * that takes another one first stays valid when the two are swapped.
 */
export class Twins {
  private readonly partition: Partition;
  /** By class: the call of the operation that returns first, as of the last `look`. */
  private readonly first: Int32Array;

  constructor(partition: Partition) {
    this.partition = partition;
    this.first = new Int32Array(partition.transitions.classes.length);
  }

  /** Scans the calls in `next`, up to the first return. */
  look(next: Int32Array): void {
    const { first, partition } = this;
    const { completedCount, classOf } = partition;
    const start = at(next, 0);
    for (let entry = start; entry <= completedCount; entry = at(next, entry)) {
      first[at(classOf, entry - 1)] = 0;
    }
    for (let entry = start; entry <= completedCount; entry = at(next, entry)) {
      const itsClass = at(classOf, entry - 1);
      const other = at(first, itsClass);
      if (other === 0 || at(partition.return, entry - 1) < at(partition.return, other - 1)) {
        first[itsClass] = entry;
      }
    }
  }

  /** Whether the operation returns first in its class, as of the last `look`. */
  isFirst(operation: number): boolean {
    return at(this.first, at(this.partition.classOf, operation)) === operation + 1;
  }
}
