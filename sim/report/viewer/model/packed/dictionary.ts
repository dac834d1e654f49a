/**
 * A dictionary-encoded column of a packed block: the distinct values, and a reference per event.
 */
import { exactText } from '../../../../engine/index.ts';

/** `refs` has one number per event: see `Dictionary.add`. */
export interface Column {
  readonly values: readonly unknown[];
  readonly refs: readonly number[];
}

export class Dictionary {
  readonly values: unknown[] = [];
  readonly refs: number[] = [];
  private readonly known = new Map<string, number>();

  /**
   * Appends a reference: 0 for no value, 1 for a new one, otherwise its distance from the end plus
   * 1.
   */
  add(value: unknown): void {
    if (value === undefined) this.refs.push(0);
    else this.refs.push(this.intern(value));
  }

  private intern(value: unknown): number {
    // Distances from the end stay small, so they compress well.
    const key = exactText(value);
    const id = this.known.get(key);
    if (id !== undefined) return this.values.length - id + 1;
    this.known.set(key, this.values.length);
    this.values.push(value);
    return 1;
  }
}

/** The value of each event, or undefined if it has none. Equal values share one object. */
export function valuesOf({ values, refs }: Column): unknown[] {
  let next = 0;
  return refs.map((ref) => {
    if (ref === 0) return undefined;
    return ref === 1 ? values[next++] : values[next - ref + 1];
  });
}
