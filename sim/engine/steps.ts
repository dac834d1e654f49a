/** Lets a protocol supervise the steps of a run, because user code may never return. */
import type { AnyProtocol } from './protocol.ts';

/** A limit of Schism ends the run. That is neither a violation nor a pass. */
export class NotSimulatedError extends Error {
  override readonly name: string = 'NotSimulatedError';
}

/** A step never returns, or the run exceeds a limit of the simulator. The run has no verdict. */
export class EndlessError extends NotSimulatedError {
  override readonly name = 'EndlessError';
}

/** Calls `step` until it returns false. */
export function takeSteps(protocol: AnyProtocol, step: () => boolean): void {
  if (protocol.takeSteps !== undefined) protocol.takeSteps(step);
  else while (step());
}
