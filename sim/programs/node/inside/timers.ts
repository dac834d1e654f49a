/** The functions that set and clear timers, for the program that calls them. */
import { running } from '../runtime.ts';
import { emitWarning } from './loop/warnings.ts';
import { perProcess } from './overlay.ts';
import { expectFunction } from './wrong-argument.ts';
import { Immediate, type Timer, type Call } from './timer-queue.ts';

function warnOfDelay(text: string, type: string): void {
  emitWarning(`${text}\nTimeout duration was set to 1.`, type);
}

function checkDelay(ms: unknown = 1): number {
  const delay = Number(ms);
  if (delay > 2_147_483_647) {
    warnOfDelay(`${delay} does not fit into a 32-bit signed integer.`, 'TimeoutOverflowWarning');
  } else if (!(delay >= 0)) {
    const [problem, type] =
      delay < 0
        ? ['a negative number', 'TimeoutNegativeWarning']
        : ['not a number', 'TimeoutNaNWarning'];
    perProcess(type, () => warnOfDelay(`${delay} is ${problem}.`, type));
  }
  return delay;
}

export function setTimeout(call: Call, ms?: number, ...args: unknown[]): Timer {
  expectFunction('callback', call);
  return running().timers.set(call, checkDelay(ms), args);
}
export function setInterval(call: Call, ms?: number, ...args: unknown[]): Timer {
  expectFunction('callback', call);
  return running().timers.set(call, checkDelay(ms), args, true);
}
export function setImmediate(call: Call, ...args: unknown[]): Immediate {
  expectFunction('callback', call);
  const it = running();
  const immediate = new Immediate(it, call, args);
  it.immediates.push(immediate);
  return immediate;
}
export function clearTimeout(timer: unknown): void {
  running().timers.clear(timer);
}
export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate[Symbol.dispose]();
}
