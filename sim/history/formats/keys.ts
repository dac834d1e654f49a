/** Histories of many objects: `jepsen.independent` writes each `:value` as `[key value]`. */
import type { Value } from '../index.ts';
import type { LogEvent } from './pairing.ts';
import { type Problem, isFull } from './problem.ts';
import { isNil, microOperations, valueName } from './values.ts';

type Pair = readonly [Value, Value];

/** Operations whose own value is a string or a map. */
const neverPairs: readonly string[] = ['put', 'append', 'transfer'];

const isPair = (value: unknown): value is Pair => Array.isArray(value) && value.length === 2;

/**
 * Whether the values are key-value pairs, and not values that happen to be pairs. Every invocation
 * must have one, including those without an argument (`[7 nil]`) and those whose argument is itself
 * a pair or a transaction (`[7 [1 2]]`).
 */
export function isKeyed(events: readonly LogEvent[]): boolean {
  const invoked = events.filter(({ type }) => type === 'invoke');
  const hasPair = ({ f, value }: LogEvent): boolean =>
    isPair(value) && (f !== 'cas' || isPair(value[1])) && microOperations(value) === null;
  if (!invoked.every(hasPair)) return false;
  return invoked.some(({ f, value }) => {
    const [key, inner] = value as Pair;
    const isSwap = f === 'cas' && !Array.isArray(key);
    return inner === null || isSwap || neverPairs.includes(f) || microOperations(inner) !== null;
  });
}

/** Moves the key from each value to the event. */
export function withKeys(events: readonly LogEvent[], problems: Problem[]): LogEvent[] {
  return events.map((event) => {
    const { line, type, f, value } = event;
    if (isPair(value)) return { ...event, key: valueName(value[0]), value: value[1] };
    if (type === 'ok' && !isNil(value) && !isFull(problems)) {
      const message = `${f}: expected [key value], as in all other operations`;
      problems.push({ line, message });
    }
    return { ...event, value: undefined };
  });
}
