/** For an application without a known router: operations on the paths that its code mentions. */
import type { Explored } from './explore.ts';
import { routeOf, type Operation } from './operations.ts';
import { textOf } from './probe.ts';
import { leavesOf } from './steps.ts';
import type { Outcome } from './visitor.ts';

/** An answer of these says nothing about the service's work. */
const MONITORING = /\/_*(?:health\w*|livez?|liveness|readyz?|readiness|metrics|ping)$|^\/status$/i;
/** These take the service out of use on purpose, for which it must not be blamed. */
const CONTROL = /\/_*(?:drain|quit\w*|(?:pre-?)?stop|exit|kill|crash|pause|maintenance)(?:\/|$)/i;

const NO_SUCH_OPERATION = new Set([404, 405, 501]);

export function guessed(paths: readonly string[]): Operation[] {
  const routes = paths
    .filter((path) => !MONITORING.test(path) && !CONTROL.test(path))
    .flatMap((path) => routeOf(path.replace(/(?<=\w)\/$/, '/:id')) ?? []);
  return routes.flatMap((route) =>
    ['GET', 'POST'].map((method) => ({
      method,
      route,
      samples: [],
      isStated: false,
      isGuess: true,
    })),
  );
}

export function withoutWrongGuesses(
  explored: readonly Explored[],
  healthChecks: readonly Outcome[],
): Explored[] {
  const all = [...healthChecks, ...explored];
  const isWrong = (one: Explored): boolean =>
    NO_SUCH_OPERATION.has(one.answer.status) || isLikeRead(one, all);
  return explored.filter((one) => one.source.isGuess !== true || !isWrong(one));
}

/** A handler that ignores the method answers a POST too, which must not count as a write. */
function isLikeRead({ step, answer, isAccepted }: Outcome, all: readonly Outcome[]): boolean {
  if (step.method === 'GET' || answer.writes.length > 0) return false;
  const hasTakenFields = isAccepted && leavesOf(step.body ?? {}).length > 0;
  const read = all.find((one) => one.step.method === 'GET' && one.step.path === step.path);
  if (hasTakenFields || read?.answer.status !== answer.status) return false;
  return textOf(read.answer) === textOf(answer);
}
