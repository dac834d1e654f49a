/** What a user's rule may return. */
import { withoutValues } from '../engine/index.ts';

/** A violation with a key, which is the same for each run with this bug and so has no values. */
export interface KeyedMessage {
  readonly key: string;
  readonly message: string;
}

/** True if the rule holds. Of a list, the first violation that is not known is reported. */
export type RuleResult = boolean | string | KeyedMessage | readonly (string | KeyedMessage)[];

export function isKeyedMessage(value: unknown): value is KeyedMessage {
  try {
    const { key, message } = Object(value) as Partial<KeyedMessage>;
    return typeof key === 'string' && key.trim() !== '' && typeof message === 'string';
  } catch {
    // Some values refuse unknown fields, such as the result of Vitest's `expect(a).toBe(b)`.
    return false;
  }
}

function isRuleResult(value: unknown): value is RuleResult {
  if (typeof value === 'boolean') return true;
  return [value].flat().every((one) => typeof one === 'string' || isKeyedMessage(one));
}

export const holds = (answer: unknown): boolean =>
  answer === true || (Array.isArray(answer) && answer.length === 0);

/** `ifFalse` is the message for a rule that gives none. */
export function violationsIn(result: RuleResult, ifFalse: string): KeyedMessage[] {
  if (result === true) return [];
  if (result === false) return [{ key: 'returned false', message: ifFalse }];
  return [result]
    .flat()
    .map((one) => (typeof one === 'string' ? { key: withoutValues(one), message: one } : one));
}

/** Throws for a value that is no result, which is a bug in the rule and not a violation. */
export function asResult(value: unknown, mayBeEmpty: boolean): RuleResult {
  // In a rule that waits for something, an empty list is more likely a `filter` without a match.
  const isEmpty = Array.isArray(value) && value.length === 0;
  if (isRuleResult(value) && (mayBeEmpty || !isEmpty)) return value;
  if (Object.prototype.toString.call(value) === '[object Promise]') {
    // Its rejection would end the process before this error is printed.
    (value as Promise<unknown>).catch(() => {});
    throw new TypeError('it returned a promise, but a rule cannot wait: remove `async`');
  }
  throw new TypeError(
    'it must return true, false, or a string that describes the violation, ' +
      `or { key, message }, or a list of violations; it returned ${describe(value)}`,
  );
}

function describe(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list of other values';
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' && value !== null ? 'another object' : String(value);
}
