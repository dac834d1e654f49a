/** Which guessed operations a service really has, and which of them may decide the verdict. */
import type { Explored } from './explore.ts';
import { textOf } from './probe.ts';
import { leavesOf } from './steps.ts';
import type { Outcome } from './visitor.ts';

const NO_SUCH_OPERATION = new Set([404, 405]);

/** `others`: the health check and the user's URLs. */
export function withoutWrongGuesses(
  explored: readonly Explored[],
  others: readonly Outcome[],
  isHealth: (outcome: Outcome) => boolean,
): Explored[] {
  const reads = [...others, ...explored].filter(({ step }) => step.method === 'GET');
  // A handler that ignores the method accepts a POST too, which must not count as a write.
  const isLikeRead = ({ step, answer }: Explored): boolean => {
    if (step.method === 'GET' || answer.writes.length > 0) return false;
    if (leavesOf(step.body ?? {}).length > 0) return false;
    const read = reads.find((one) => one.step.path === step.path);
    if (read?.answer.status !== answer.status) return false;
    return isHealth(read) || textOf(read.answer) === textOf(answer);
  };
  return explored.filter((one) => {
    if (one.source.isGuess !== true) return true;
    return one.isAccepted ? !isLikeRead(one) : !NO_SUCH_OPERATION.has(one.answer.status);
  });
}

/** If the user has named requests that work, a refused guess does not make them inconclusive. */
export function withoutRefusedGuesses(explored: readonly Explored[]): Explored[] {
  return explored.filter(({ source, isAccepted }) => isAccepted || source.isGuess !== true);
}
