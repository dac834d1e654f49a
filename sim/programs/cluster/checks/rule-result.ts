/** What a user's rule may return. */
import { withoutValues } from '../../../engine/index.ts';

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

export function isRuleResult(value: unknown): value is RuleResult {
  if (typeof value === 'boolean') return true;
  return [value].flat().every((one) => typeof one === 'string' || isKeyedMessage(one));
}

/** `ifFalse` is the message for a rule that gives none. */
export function violationsIn(result: RuleResult, ifFalse: string): KeyedMessage[] {
  if (result === true) return [];
  if (result === false) return [{ key: 'returned false', message: ifFalse }];
  return [result]
    .flat()
    .map((one) => (typeof one === 'string' ? { key: withoutValues(one), message: one } : one));
}
