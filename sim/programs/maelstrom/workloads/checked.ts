/** Converts histories of messages to the input of the history checkers. */
import { z } from 'zod';
import { anomalyOf, undecidedFacts, type Question } from '../../../../invariants/history/index.ts';
import type { RunFact } from '../../../engine/index.ts';
import type { ClientHistory, History } from '../../../history/index.ts';
import type { Anomaly, Body, Verdict } from './workload.ts';

export const anything = z
  .unknown()
  .refine((value) => value !== undefined, { error: 'it is missing' });

/** A request of this type with these fields. */
export const shape = (type: string, fields: z.ZodRawShape = {}) =>
  z.object({ type: z.literal(type), ...fields });

/** The history in the vocabulary of a checker. */
export function translated(
  history: ClientHistory,
  input: (request: Body, reply: Body | undefined) => object,
  output: (request: Body, reply: Body) => unknown,
): History {
  return history.map((operation) => {
    const [request, reply] = [operation.input, operation.output as Body | undefined];
    const asked = { ...operation, input: input(request, reply) };
    return reply === undefined ? asked : { ...asked, output: output(request, reply) };
  });
}

const UNDECIDED = 'the checker could not decide: ';

export function verdictOf(question: Question): Verdict {
  const result = question.judge(question.history);
  if (result.verdict === 'valid') return null;
  if (result.verdict === 'unknown') return `${UNDECIDED}${result.exhausted}`;
  return anomalyOf(result, question);
}

/** The facts of a verdict that a checker has left undecided. Other verdicts have none. */
export function checkerFacts(invariant: string, verdict: Verdict): RunFact[] {
  if (typeof verdict !== 'string' || !verdict.startsWith(UNDECIDED)) return [];
  return undecidedFacts(invariant, verdict.slice(UNDECIDED.length));
}

export function isAnomaly(verdict: Verdict): verdict is Anomaly {
  return verdict !== null && typeof verdict !== 'string';
}
