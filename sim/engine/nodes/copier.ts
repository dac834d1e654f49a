/**
 * A compiled equivalent of `pick` for a protocol's durable fields. An object literal is several
 * times as fast as a loop over names.
 */
import { clone, pick } from '../clone.ts';

/** `last` is an earlier copy. Values that it shares with the state are immutable, and reused. */
export type Copier = (state: object, last: object | null) => object;

const copiers = new Map<string, Copier>();
/** Avoids building a key for each of a protocol's many worlds. */
const byList = new WeakMap<readonly string[], Copier>();

export function copierOf(fields: readonly string[]): Copier {
  const known = byList.get(fields);
  if (known !== undefined) return known;
  const key = JSON.stringify(fields);
  const copier = copiers.get(key) ?? compile(fields);
  copiers.set(key, copier);
  byList.set(fields, copier);
  return copier;
}

function compile(fields: readonly string[]): Copier {
  // Names come from users: they enter the code as quoted strings only.
  const parts = fields
    .map((field) => JSON.stringify(field))
    .map(
      (name) =>
        `${name}: state[${name}] === last?.[${name}] ? state[${name}] : clone(state[${name}])`,
    );
  try {
    // oxlint-disable-next-line typescript/no-implied-eval -- a literal has a fixed shape
    const make = new Function('clone', `return (state, last) => ({ ${parts.join(', ')} })`);
    return (make as (copy: typeof clone) => Copier)(clone);
  } catch (error) {
    // A page's content security policy may forbid compiling.
    if (error instanceof EvalError) return (state) => pick(state, fields);
    throw error;
  }
}
