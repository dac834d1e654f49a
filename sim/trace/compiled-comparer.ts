/**
 * Compiles a comparer for objects whose fields stay the same. Reading fields by fixed names is many
 * times as fast as a generic loop.
 */
import type { Comparer, Part } from './part.ts';

/** After this many comparisons with the same fields, compiling is likely to pay off. */
export const STEADY = 200;

/** Objects with more fields are tables, whose keys keep changing. */
const MOST_FIELDS = 64;
const MOST_KEPT = 1000;

const comparers = new Map<string, Comparer>();
let mayCompile = true;

/** Null if the mirror must use its generic loop. */
export function comparerOf(keys: readonly Part['key'][]): Comparer | null {
  if (!mayCompile || keys.length > MOST_FIELDS) return null;
  const name = JSON.stringify(keys);
  if (comparers.size >= MOST_KEPT) comparers.clear();
  const comparer = comparers.get(name) ?? compile(keys);
  if (comparer !== null) comparers.set(name, comparer);
  return comparer;
}

function compile(keys: readonly Part['key'][]): Comparer | null {
  // Names come from users: they enter the code as quoted strings only.
  const reads = keys.map(
    (key, i) => `
      const value${i} = fields[${JSON.stringify(key)}];
      if (value${i} === undefined) return;`,
  );
  // Skips unchanged immutable values, arrays that stay empty, and unchanged forkable values.
  const steps = keys.map(
    (_, i) => `
      part = parts[${i}];
      if (part.source === null ? part.value !== value${i} || (part.isMutable &&
            !(mayChange && Array.isArray(value${i}) && value${i}.length + part.parts.length === 0))
          : part.source !== value${i} || part.version !== value${i}.version) {
        patch = mirror.compare(part, value${i}, mayChange);
        if (patch !== null) patches === null ? (patches = [patch]) : patches.push(patch);
      }`,
  );
  const code = `
    const keys = ${JSON.stringify(keys)};
    return (mirror, parts, fields, mayChange) => {
      let count = 0, patches = null, patch, part;
      for (const key in fields) if (count === ${keys.length} || key !== keys[count++]) return;
      if (count < ${keys.length}) return;
      ${reads.join('')}
      ${steps.join('')}
      return patches;
    };`;
  try {
    // oxlint-disable-next-line typescript/no-implied-eval -- names that are fixed are read fast
    return (new Function(code) as () => Comparer)();
  } catch (error) {
    // A page's content security policy may forbid compiling.
    if (!(error instanceof EvalError)) throw error;
    mayCompile = false;
    return null;
  }
}
