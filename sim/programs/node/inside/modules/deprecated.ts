/** `util.deprecate`. */
import { emitWarning } from '../loop/warnings.ts';
import { perProcess } from '../overlay.ts';
import type { Call } from '../timer-queue.ts';
import { expectFunction, expectType } from '../wrong-argument.ts';

/** Node's own function warns once in the real process. This one warns once in each program. */
export function deprecate<Work extends Call>(work: Work, message: string, code?: string): Work {
  expectFunction('fn', work);
  if (code !== undefined) expectType('code', 'string', code);
  const call: Call = work;
  function deprecated(this: unknown, ...given: unknown[]): unknown {
    const warned = perProcess('deprecations', () => new Set<unknown>());
    if (!warned.has(code ?? deprecated)) {
      warned.add(code ?? deprecated);
      emitWarning(message, 'DeprecationWarning', code);
    }
    return new.target ? Reflect.construct(call, given, new.target) : call.apply(this, given);
  }
  Object.setPrototypeOf(deprecated, work);
  if (work.prototype) deprecated.prototype = work.prototype as object;
  return deprecated as Work;
}
