/** Registers: read, write and compare-and-swap, alone or one per key. */
import { canonical } from '../../../sim/engine/index.ts';
import type { RegisterInput, RegisterOutput, Value } from '../../../sim/history/index.ts';
import { type Access, type Model, show, valueKey } from '../model.ts';

/** A register's value. It is boxed, because null is a valid value. */
interface Held {
  readonly value: Value;
}

export type RegisterModel = Model<Held, RegisterInput, RegisterOutput>;

/**
 * One register with read, write and compare-and-swap. A failed swap must have seen a value other
 * than the expected one. The check takes O(n log n) if written values are unique and failed swaps
 * report what they saw. Otherwise it needs a search.
 */
export function casRegister(initial: Value = null): RegisterModel {
  return { ...operations('cas-register', initial), partitionBy: () => '' };
}

/** One register that is only read and written. */
export function register(initial: Value = null): RegisterModel {
  return { ...casRegister(initial), name: 'register' };
}

/** One register per key. Keys are checked separately, because linearizability is local. */
export function map(initial: Value = null): RegisterModel {
  return { ...operations('map', initial), partitionBy: (input) => input.key ?? '' };
}

function operations(name: string, initial: Value): RegisterModel {
  return {
    name,
    initial: { value: initial },
    initialValue: initial,
    step,
    isPure: (input, output) =>
      input.type === 'read' ||
      (input.type === 'cas' && (same(input.from, input.to) || swapped(output) === false)),
    keyOf: ({ value }) => (typeof value === 'string' ? `"${value}` : canonical(value)),
    access,
    describe,
  };
}

function step(state: Held, input: RegisterInput, output: RegisterOutput | undefined): Held | null {
  if (input.type === 'write') return { value: input.value };
  if (input.type === 'read') {
    return output === undefined || same(state.value, output as Value) ? state : null;
  }
  const matches = same(state.value, input.from);
  const didSwap = swapped(output);
  if (didSwap === undefined) return matches ? { value: input.to } : state;
  if (didSwap) return matches ? { value: input.to } : null;
  const saw = sawValue(output);
  return matches || (saw !== undefined && !same(state.value, saw)) ? null : state;
}

function access(input: RegisterInput, output: RegisterOutput | undefined): Access | null {
  if (input.type === 'read') return output === undefined ? {} : { observes: output as Value };
  if (input.type === 'write') return { produces: input.value };
  if (swapped(output) !== false) {
    if (!same(input.from, input.to)) return { observes: input.from, produces: input.to };
    return swapped(output) === undefined ? {} : { observes: input.from };
  }
  const saw = sawValue(output);
  if (saw === undefined) return { avoids: input.from };
  return same(saw, input.from) ? null : { observes: saw };
}

function describe(input: RegisterInput, output: RegisterOutput | undefined): string {
  const on = input.key === undefined ? '' : `${input.key} `;
  if (input.type === 'read') return `read ${on}→ ${output === undefined ? '?' : show(output)}`;
  if (input.type === 'write') return `write ${on}${show(input.value)}`;
  const saw = sawValue(output);
  const answer = { true: '', false: ' → no', undefined: ' → ?' }[`${swapped(output)}`];
  const seen = saw === undefined ? '' : `, saw ${show(saw)}`;
  return `cas ${on}${show(input.from)} to ${show(input.to)}${answer}${seen}`;
}

function swapped(output: RegisterOutput | undefined): boolean | undefined {
  if (output === undefined || output === null || typeof output !== 'object') return undefined;
  return 'swapped' in output ? output.swapped === true : undefined;
}

function sawValue(output: RegisterOutput | undefined): Value | undefined {
  if (typeof output !== 'object' || output === null || !('saw' in output)) return undefined;
  return output.saw;
}

function same(a: Value, b: Value): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && valueKey(a) === valueKey(b));
}
