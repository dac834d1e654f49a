/**
 * An arbitrary that generates drafts, converts them to values, and shrinks by simplifying the
 * draft.
 */
import * as fc from 'fast-check';
import type { Shrinks } from './versions.ts';

export interface Drafting<Draft, T> {
  draw(mrng: fc.Random): Draft;
  make(draft: Draft): T;
  /** Simpler drafts, the biggest simplification first. */
  simpler(draft: Draft): IterableIterator<Draft>;
}

export class Drafted<Draft, T> extends fc.Arbitrary<T> {
  private readonly drafting: Drafting<Draft, T>;

  constructor(drafting: Drafting<Draft, T>) {
    super();
    this.drafting = drafting;
  }

  generate(mrng: fc.Random): fc.Value<T> {
    return this.toValue(this.drafting.draw(mrng));
  }

  /** Only values that were generated here have a draft. */
  canShrinkWithoutContext(_value: unknown): _value is T {
    return false;
  }

  shrink(_value: T, context?: unknown): Shrinks<T> {
    if (context === undefined || context === null) return fc.Stream.nil();
    const drafts = this.drafting.simpler(context as Draft);
    return fc.stream(drafts).map((draft) => this.toValue(draft));
  }

  private toValue(draft: Draft): fc.Value<T> {
    return new fc.Value(this.drafting.make(draft), draft);
  }
}

/** Shrink candidates for a number: `least` first, then values ever closer to `number`. */
export function* smaller(number: number, least: number): Generator<number> {
  for (let gap = number - least; gap >= 1; gap = Math.floor(gap / 2)) yield number - gap;
}
