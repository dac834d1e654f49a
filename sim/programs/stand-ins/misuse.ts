/** How a service says that it was asked what no real one would understand. */
import { observe } from '../observe.ts';

/** On its console, and to the invariant `programs/no-misuse`. */
export function misused(what: string): void {
  console.error(what);
  observe({ misuse: what });
}

/** Ends the run without a verdict, because the stand-in cannot answer as the service would. */
export function inconclusive(why: string): void {
  console.error(why);
  observe({ inconclusive: why });
}
