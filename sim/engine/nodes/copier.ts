/**
 * What persist() writes, by a function compiled for the protocol's durable fields: a literal
 * is several times as fast as a loop over names. It gives what `pick` gives.
 */
import { clone, pick } from '../clone.ts';

/** `last` is an earlier copy: what that shares with the state is immutable, and shared again. */
export type Copier = (state: object, last: object | null) => object;

const copiers = new Map<string, Copier>();
/** Spares the many worlds of one protocol the making of a key. */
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
