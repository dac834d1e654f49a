/** Gives programs a `Math` and an operator `**` with the same results on every host. */
import vm from 'node:vm';
import { runtime } from '../../runtime.ts';
import { portableMath } from './functions.ts';
import type * as Library from './library.ts';

let library: typeof Library | undefined;
const functions = portableMath(
  () => (library ??= runtime.loadPart('math') as typeof Library),
  () => runtime.current?.harsh.isOn('host_details') === true,
  () => {
    runtime.hasMathDiffered = true;
  },
);

/** Compiled files call this in place of `**`. */
export function power(base: number | bigint, exponent: number | bigint): number | bigint {
  // Unlike a plus, a minus also accepts a BigInt.
  const x = -(-base);
  const y = -(-exponent);
  if (typeof x === 'number' && typeof y === 'number') return functions.pow(x, y);
  return (x as bigint) ** (y as bigint);
}

export function installMath(context: vm.Context): void {
  // A program may give a context a `Math` of its own.
  if (!('Math' in context)) Object.assign(vm.runInContext('Math', context) as object, functions);
  // A program may evaluate the text of a compiled function, which has this name for `power`.
  Object.defineProperty(context, '__pow', { value: power, writable: true, configurable: true });
}
