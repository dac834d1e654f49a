/** Interprets the operations of non-transactional objects. */
import { isEqual } from '../../engine/index.ts';
import { toJson, type Value } from '../index.ts';
import type { LogEvent, Interpret } from './pairing.ts';
import type { Problem } from './problem.ts';
import { isNil } from './values.ts';
import type { ObjectOperations } from './object-operations.ts';

type Expect = Parameters<Interpret>[2];

/** Tracks arguments that clients reported only on completion. */
interface Later {
  isReported: boolean;
  /** Operations that have no argument and no definite result. */
  readonly unreported: LogEvent[];
}

/**
 * Call `done` after the last operation. If the log reports arguments only on completion, it flags
 * unfinished operations, because their arguments are unknown.
 */
export function objectInterpreter(
  object: string,
  words: ObjectOperations,
): { readonly interpret: Interpret; readonly done: (problems: Problem[]) => void } {
  const later: Later = { isReported: false, unreported: [] };
  const interpret: Interpret = (invoked, completed, expect) => {
    const word = Object.hasOwn(words, invoked.f) ? words[invoked.f] : undefined;
    if (word === undefined) {
      expect(invoked, `one of ${Object.keys(words).join(', ')} for the model ${object}`);
      return null;
    }
    const isGiving = word.argument !== undefined;
    if (!isGiving && isKeyAlone(invoked.value)) {
      expect(invoked, 'nil before its answer, or [key value] in each operation');
      return null;
    }
    const value = isGiving ? givenValue(invoked, completed, later, expect) : null;
    const type = completed?.type;
    const isRefused = invoked.f === 'transfer' && type === 'ok' && completed?.value === false;
    const ended = type === 'ok' || type === 'fail' ? type : 'info';
    const outcome = isRefused ? 'fail' : ended;
    if (outcome === 'fail' && isGiving && value === null) return null;
    const wrong = word.argument?.(value) ?? null;
    if (wrong !== null) {
      expect(invoked, `${wrong} as its value`);
      return null;
    }
    const key = invoked.key === undefined ? {} : { key: invoked.key };
    if (outcome !== 'ok') return { input: word.input(value, key, undefined), outcome };
    const answer = completed?.value ?? null;
    const wrongAnswer = word.answer?.(answer) ?? null;
    if (wrongAnswer !== null) {
      expect(completed ?? invoked, `to return ${wrongAnswer}`);
      return null;
    }
    const input = word.input(value, key, answer);
    return { input, outcome, output: word.output?.(answer) ?? null };
  };
  const done = (problems: Problem[]): void => {
    for (const { line, f } of later.isReported ? later.unreported : []) {
      const message = `${f}: its value is unknown: expected a value here or in its :ok`;
      problems.push({ line, message });
    }
  };
  return { interpret, done };
}

/** An operation's argument, from its invocation or its completion. The two must agree. */
function givenValue(
  invoked: LogEvent,
  completed: LogEvent | null,
  later: Later,
  expect: Expect,
): Value {
  const given = invoked.value ?? null;
  const isDone = completed?.type === 'ok';
  const reported = isDone ? (completed.value ?? null) : null;
  if (given === null) {
    if (reported !== null) later.isReported = true;
    if (!isDone && completed?.type !== 'fail') later.unreported.push(invoked);
    return reported;
  }
  // An add may complete with a boolean that says whether it changed anything.
  const isAnswer = typeof reported === 'boolean' && typeof given !== 'boolean';
  if (isDone && !isNil(reported) && !isAnswer && !isEqual(given, reported)) {
    const found = toJson(reported);
    const expected = `the value that it was invoked with, ${toJson(given)}, not ${found}`;
    expect(completed, expected);
  }
  return given;
}

/** `[7 nil]`: the invocation value of a keyed read. */
function isKeyAlone(value: Value | undefined): boolean {
  return Array.isArray(value) && value.length === 2 && value[1] === null;
}
