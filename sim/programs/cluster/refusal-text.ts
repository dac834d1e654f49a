/** How a result names the calls that the model of Linux has refused. */
import { NotSimulatedError } from '../../engine/index.ts';
import type { Process } from '../machine/index.ts';

export function refusalText(calls: readonly string[]): string {
  return `Schism does not simulate these calls, and failed them: ${calls.join(', ')}`;
}

/** The error for programs that do not start. A call that they were refused may be the cause. */
export function notStarted(
  message: string,
  states: readonly { readonly life: Process }[],
): NotSimulatedError {
  const calls = [...new Set(states.flatMap(({ life }) => life.lastTick.refusedCalls ?? []))];
  if (calls.length === 0) return new NotSimulatedError(message, 'not-started');
  return new NotSimulatedError(`${message}\n${refusalText(calls)}`, 'not-started', { calls });
}
