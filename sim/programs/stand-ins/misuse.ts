/** How a service says that it was asked what no real one would understand. */
import { observe } from '../observe.ts';

/** On its console, and to the invariant `programs/no-misuse`. */
export function misused(what: string): void {
  console.error(what);
  observe({ misuse: what });
}
