/** Checks that responses have the shape that their workload requires (vocabulary.ts). */
import type { Command, Plain } from '../../sim/engine/index.ts';
import { toModelOperations } from '../../sim/history/index.ts';
import type { BankInput, ClientHistory, TransactionInput } from '../../sim/history/index.ts';
import { label } from './explain.ts';
import { show } from './model.ts';
import { modelOf, type OperationsKind } from './requirements.ts';

/** A response that no checker can read. It violates every consistency model. */
export interface MalformedAnswer {
  /** The index of the operation in the history. */
  readonly position: number;
  readonly because: string;
}

/** Returns what was expected instead of a response, or null if the response is valid. */
type Shape = (input: Command, answer: Plain) => string | null;

const shapes: Readonly<Record<OperationsKind, Shape>> = {
  register: () => null,
  map: () => null,
  append: ({ type }, answer) =>
    type !== 'get' || answer === null || typeof answer === 'string' ? null : 'a string',
  counter: ({ type }, answer) =>
    type !== 'get' || answer === null || typeof answer === 'number' ? null : 'a number',
  'list-append': (input, answer) => {
    const { ops } = input as unknown as TransactionInput;
    const isLike = ([f, key]: readonly unknown[], reported: Plain | undefined) =>
      isList(reported) &&
      reported[0] === f &&
      reported[1] === key &&
      (f !== 'r' || isListOrNull(reported[2]));
    const fits = isList(answer) && answer.length === ops.length;
    if (fits && ops.every((op, i) => isLike(op, answer[i]))) return null;
    return 'its steps, each read with the list that it saw';
  },
  bank: (input, answer) => {
    const asked = input as unknown as BankInput;
    const reported = typeof answer === 'object' && answer !== null && !isList(answer) ? answer : {};
    if (asked.type === 'transfer') {
      return typeof reported['transferred'] === 'boolean' ? null : '{ transferred: true or false }';
    }
    const isWhole = asked.accounts.every((account) => typeof reported[account] === 'number');
    return isWhole ? null : 'a balance for each account';
  },
};

/** The first malformed response, or null if there is none. */
export function findMalformedAnswer(
  history: ClientHistory,
  kind: OperationsKind,
): MalformedAnswer | null {
  for (const [position, { input, output, outcome }] of history.entries()) {
    if (outcome !== 'ok' || output === undefined) continue;
    const expected = shapes[kind](input, output);
    if (expected === null) continue;
    const unanswered = toModelOperations(history, kind)[position];
    // Describes it as open, because its response cannot be formatted.
    const asked =
      unanswered === undefined
        ? 'an operation'
        : label(open(unanswered), modelOf(kind) ?? undefined);
    return { position, because: `${asked} was answered with ${show(output)}, not ${expected}` };
  }
  return null;
}

function open<Shown extends { readonly output?: unknown }>(operation: Shown) {
  const { output: _, ...rest } = operation;
  return { ...rest, outcome: 'info' as const };
}

function isList(value: Plain | undefined): value is readonly Plain[] {
  return Array.isArray(value);
}

function isListOrNull(value: Plain | undefined): boolean {
  return value === null || isList(value);
}
