/** Checks that responses have the shape that their workload requires (vocabulary.ts). */
import type { Command, Plain } from '../../sim/engine/index.ts';
import { inLongForm, toModelOperations } from '../../sim/history/index.ts';
import type { BankInput, ClientHistory, TransactionInput } from '../../sim/history/index.ts';
import { item } from './arrays.ts';
import { label } from './explain.ts';
import { asInfo } from './minimize.ts';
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
  bank: (input, given) => {
    const answer = inLongForm(input, given);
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
  for (let position = 0; position < history.length; position++) {
    const { input, output, outcome } = item(history, position);
    if (outcome !== 'ok' || output === undefined) continue;
    const expected = shapes[kind](input, output);
    if (expected !== null) return malformedAt(history, kind, position, expected);
  }
  return null;
}

/**
 * A swap counts as done unless it says otherwise, so its answer needs no shape until it fails. This
 * finds such an answer in an invalid history that `isInvalid` accepts without those answers.
 */
export function findUnclearSwap(
  history: ClientHistory,
  kind: OperationsKind,
  isInvalid: (some: ClientHistory) => boolean,
): MalformedAnswer | null {
  const isUnclear = ({ input, output, outcome }: ClientHistory[number]): boolean =>
    input.type === 'cas' && outcome === 'ok' && !('swapped' in Object(inLongForm(input, output)));
  const position = history.findLastIndex(isUnclear);
  if (position < 0) return null;
  const unanswered = history.map((one) => (isUnclear(one) ? asInfo(one) : one));
  if (isInvalid(unanswered as ClientHistory)) return null;
  return malformedAt(history, kind, position, '{ swapped: true or false }');
}

function malformedAt(
  history: ClientHistory,
  kind: OperationsKind,
  position: number,
  expected: string,
): MalformedAnswer {
  // Describes it as open, because its response cannot be formatted.
  const unanswered = asInfo(item(toModelOperations(history, kind), position));
  const asked = label(unanswered, modelOf(kind) ?? undefined);
  const answer = show(item(history, position).output);
  return { position, because: `${asked} was answered with ${answer}, not ${expected}` };
}

function isList(value: Plain | undefined): value is readonly Plain[] {
  return Array.isArray(value);
}

function isListOrNull(value: Plain | undefined): boolean {
  return value === null || isList(value);
}
