/** Judges what `finally` returns. */
import { types } from 'node:util';
import { runFact, type Finding, type RunFact } from '../../../engine/index.ts';
import { isKeyedMessage, violationsIn } from '../../../rules/index.ts';

export interface Judged {
  readonly finding: Finding | null;
  /** Set if the result passes, but may be meant as a failure. */
  readonly ignored?: RunFact;
}

/** `answers`: what the services have returned to it. Their strings name no problems. */
export function judgeResult(result: unknown, answers: ReadonlySet<unknown>): Judged {
  if (result === false || result === '')
    return failed(`finally returned ${JSON.stringify(result)}`);
  if (typeof result === 'string') return failed(`finally: ${result}`);
  const items: unknown[] = [result].flat();
  const own = answers.has(result) ? [] : items.filter((one) => !answers.has(one));
  if (items.some(isKeyed) || own.some(isProblem)) {
    const [first, ...others] = items.flatMap(findingsIn);
    return { finding: { ...(first as Finding), others } };
  }
  const isList = Array.isArray(result);
  const isData = (one: unknown): boolean =>
    isRecord(one) ||
    mayHoldProblems(one) ||
    // A number may count problems, and 0 passes however it is meant.
    (typeof one === 'number' && (isList || one !== 0)) ||
    (isList && isProblem(one));
  if (own.flat(Infinity).some(isData)) {
    return { finding: null, ignored: runFact('result-ignored', kindOf(result)) };
  }
  return { finding: null, ...(items.some(isData) && { ignored: 'answer-ignored' }) };
}

function kindOf(result: unknown): string {
  if (typeof result === 'number') return 'a number';
  return Array.isArray(result) ? 'a list' : 'an object';
}

const failed = (message: string): Judged => ({ finding: { message, facts: [] } });

/** An object with further fields may be a row of a table. */
const isKeyed = (one: unknown): boolean => isKeyedMessage(one) && Object.keys(one).length === 2;

const isProblem = (one: unknown): boolean =>
  one === false || typeof one === 'string' || types.isNativeError(one);

/** A list has promises if its `map` lacks a `Promise.all`. */
const mayHoldProblems = (one: unknown): boolean =>
  types.isPromise(one) || ((types.isSet(one) || types.isMap(one)) && one.size > 0);

function findingsIn(one: unknown): Finding[] {
  const said = types.isNativeError(one) ? one.message : one;
  if (said !== false && typeof said !== 'string' && !isKeyedMessage(said)) return [];
  return violationsIn(said, 'it returned a list with false').map(({ key, message }) => ({
    key,
    message: `finally: ${message}`,
    facts: [],
  }));
}

/** Plain data of any realm. An assertion is an instance of a class, and a service has methods. */
function isRecord(one: unknown): boolean {
  if (typeof one !== 'object' || one === null) return false;
  const prototype: unknown = Object.getPrototypeOf(one);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  const values = isPlain ? Object.values(one) : [];
  return values.length > 0 && values.every((value) => typeof value !== 'function');
}
