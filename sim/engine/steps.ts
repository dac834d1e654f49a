/** Steps of a run, where a protocol may watch over them: people's own code may never return. */
import type { AnyProtocol } from './protocol.ts';

/** A limit of Schism ends the run. That is neither a violation nor a pass. */
export class NotSimulatedError extends Error {
  override readonly name: string = 'NotSimulatedError';
}

/** A step never ends, or the run passes a limit of the simulator: nothing can be said of it. */
export class EndlessError extends NotSimulatedError {
  override readonly name = 'EndlessError';
}

/** Takes one step after the other until one answers that it was the last (false). */
export function takeSteps(protocol: AnyProtocol, step: () => boolean): void {
  if (protocol.takeSteps !== undefined) protocol.takeSteps(step);
  else while (step());
}
