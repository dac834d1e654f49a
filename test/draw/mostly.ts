/** Generators that prefer the usual value, so that a world has only a few unusual ones. */
import * as fc from 'fast-check';

/** Usually the first value, and otherwise one of the others. */
export function mostly<Value>(usual: Value, ...others: Value[]): fc.Arbitrary<Value> {
  return fc.oneof({ weight: 2, arbitrary: fc.constant(usual) }, fc.constantFrom(...others));
}

/** True in one draw of `count`. */
export function oneIn(count: number): fc.Arbitrary<boolean> {
  return fc.nat(count - 1).map((value) => value === 0);
}

/** Some keys of a scenario. */
export type Keys = Readonly<Record<string, unknown>>;
