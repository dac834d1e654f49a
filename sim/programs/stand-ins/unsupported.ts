/** How a stand-in reports a feature that the real service has and the stand-in lacks. */
import { observe } from '../node/observe.ts';

/** Ends the simulation as inconclusive. Returns the message, for use in an error reply. */
export function unsupported(what: string): string {
  const notSimulated = `${what} is not simulated`;
  observe({ notSimulated });
  return notSimulated;
}
