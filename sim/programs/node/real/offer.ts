/** Which refusals of the simulated Node.js the real one does not have. */
import { USE_REAL_NODE } from '../inside/modules/refusals.ts';
import { driverProblem } from '../inside/packages/unsupported.ts';

/** The simulated machine lacks these, whichever Node.js runs on it. */
const NO_HELP = /multicast|terminal|^process\.kill|^inspector|npm rebuild/;

/** The refusal with the offer of the real `node`; null if that would not help. */
export function withOffer(refused: string): string | null {
  if (refused.includes(USE_REAL_NODE)) return refused;
  const isDriver = driverProblem(refused.split(' ')[0] ?? '') !== undefined;
  return isDriver || NO_HELP.test(refused) ? null : `${refused}; or ${USE_REAL_NODE}`;
}
