/** Most functions of Node are ordinary ones, so packages can write `new http.createServer()`. */
import { shapedLike, type Work } from '../patches/swap.ts';

/** Aliases, such as `net.connect` and `net.createConnection`, stay one function. */
const constructors = new Map<Work, Work>();

function functionIn(owner: object, name: string): Work | undefined {
  // A getter of Node may load a module, or print a warning.
  const value: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
  return typeof value === 'function' ? (value as Work) : undefined;
}

/** Makes each function of `simulated` a constructor if its counterpart in `real` is one. */
export function keepConstructors(simulated: object, real: object): void {
  for (const name of Object.keys(simulated)) {
    const ours = functionIn(simulated, name);
    if (ours === undefined || 'prototype' in ours) continue;
    if (functionIn(real, name)?.prototype === undefined) continue;
    const constructor = constructors.get(ours) ?? shapedLike(ours, ours, true);
    constructors.set(ours, constructor);
    Reflect.set(simulated, name, constructor);
  }
}
