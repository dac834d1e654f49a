/** Tests of many objects: `jepsen.independent` writes each `:value` as `[key value]`. */
import type { Value } from '../index.ts';
import type { LogEvent } from './pairing.ts';
import { type Problem, isFull } from './problem.ts';
import { isNil, microOperations, valueName } from './values.ts';

type Pair = readonly [Value, Value];

/** Operations whose own value is a text or a map. */
const neverPairs: readonly string[] = ['put', 'append', 'transfer'];

const isPair = (value: unknown): value is Pair => Array.isArray(value) && value.length === 2;

/**
 * Whether values are pairs of key and value, and not values that are pairs: each operation is
 * invoked with one, also those that have nothing to give (`[7 nil]`), or that give a pair or a
 * transaction themselves (`[7 [1 2]]`).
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

/** Takes the keys out of the values. Completions name the key that they were invoked with. */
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
