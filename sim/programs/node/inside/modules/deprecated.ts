/** `util.deprecate`, and the deprecated functions of node:timers. */
import { emitWarning } from '../loop/warnings.ts';
import { perProcess } from '../overlay.ts';
import { Timer, type Call } from '../timer-queue.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { expectFunction, expectType, outOfRange } from '../wrong-argument.ts';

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

/** An object that serves as its own timer. */
interface Enrolled {
  _idleTimeout?: number;
  _onTimeout?(): void;
}
const timers = new WeakMap<Enrolled, Timer>();

function unenroll(item: Enrolled): void {
  clearTimeout(timers.get(item));
  item._idleTimeout = -1;
}

function enroll(item: Enrolled, ms: number): void {
  expectType('msecs', 'number', ms);
  if (!(ms >= 0 && ms < Infinity)) throw outOfRange('msecs', 'a non-negative finite number', ms);
  clearTimeout(timers.get(item));
  item._idleTimeout = Math.min(ms, 2 ** 31 - 1);
}

function activate(item: Enrolled): Timer | undefined {
  if (item instanceof Timer) return item.refresh();
  const { _idleTimeout: ms = -1 } = item;
  if (ms < 0) return undefined;
  clearTimeout(timers.get(item));
  const timer = setTimeout(() => item._onTimeout?.(), ms);
  timers.set(item, timer);
  return timer;
}

const instead = (name: string, other: string) =>
  `timers.${name}() is deprecated. Please use ${other} instead.`;

export const enrolling: Readonly<Record<string, Call>> = {
  enroll: deprecate(enroll as Call, instead('enroll', 'setTimeout'), 'DEP0095'),
  unenroll: deprecate(unenroll as Call, instead('unenroll', 'clearTimeout'), 'DEP0096'),
  active: deprecate(
    (item) => void activate(item as Enrolled),
    instead('active', 'timeout.refresh()'),
    'DEP0126',
  ),
  _unrefActive: deprecate(
    (item) => void activate(item as Enrolled)?.unref(),
    instead('_unrefActive', 'timeout.refresh()'),
    'DEP0127',
  ),
};
