/** How a stand-in reports a request that it cannot serve. */
import { observe } from '../node/observe.ts';

/**
 * Reports a request that the real service would not understand. This violates `programs/no-misuse`.
 */
export function misused(what: string): void {
  console.error(what);
  observe({ misuse: what });
}

/** Ends the run as inconclusive, because the stand-in cannot reply as the real service would. */
export function inconclusive(why: string): void {
  console.error(why);
  observe({ inconclusive: why });
}
