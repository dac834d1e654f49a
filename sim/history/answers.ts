/** What the answers of clients mean, in a run and in a file of Schism's own format. */
import type { History, Operation } from './operation.ts';

interface Input {
  readonly type?: unknown;
  readonly accounts?: unknown;
}

/** A swap may answer true or false, and `balances` a list. The models know only the long forms. */
export function inLongForm<Answer>(input: Input, answer: Answer): Answer {
  const { type, accounts } = input;
  if (type === 'cas' && typeof answer === 'boolean') return { swapped: answer } as Answer;
  if (type !== 'balances' || !Array.isArray(answer) || !Array.isArray(accounts)) return answer;
  if (answer.length !== accounts.length) return answer;
  return Object.fromEntries(accounts.map((account, index) => [account, answer[index]])) as Answer;
}

/** What a read of a missing object shows, by the name of its model. */
export const EMPTY = { counter: 0, set: [], 'append-string': '' } as const;

/**
 * Gives null and false their meaning, because to the models they say nothing. A read of null shows
 * the empty object, and a transfer that answers false has not happened.
 */
export function withMeanings(history: History, object: string | null): History {
  const typeOf = ({ input }: Operation): unknown => (input as Input).type;
  const empty = (EMPTY as Readonly<Record<string, unknown>>)[object ?? ''];
  // A response without a body is null too, so null means "no" only if "yes" looks different.
  const saysYes = history.some((one) => typeOf(one) === 'contains' && one.output === true);
  return history.map((one) => {
    const { output, ...unanswered } = one;
    const type = typeOf(one);
    if (one.outcome !== 'ok') return one;
    if (type === 'transfer' && output === false) return { ...unanswered, outcome: 'fail' };
    if (output !== null) return one;
    if (type === 'contains' && saysYes) return { ...one, output: false };
    const isRead = type === 'read' || type === 'get';
    return isRead && empty !== undefined ? { ...one, output: empty } : one;
  });
}
