/** The functions that set and clear timers, for the program that calls them. */
import { running } from '../turn.ts';
import { expectFunction } from './wrong-argument.ts';
import { Immediate, type Timer, type Call } from './timer-queue.ts';

export function setTimeout(call: Call, ms?: number, ...args: unknown[]): Timer {
  expectFunction('callback', call);
  return running().timers.set(call, ms ?? 1, args);
}
export function setInterval(call: Call, ms?: number, ...args: unknown[]): Timer {
  expectFunction('callback', call);
  return running().timers.set(call, ms ?? 1, args, true);
}
export function setImmediate(call: Call, ...args: unknown[]): Immediate {
  expectFunction('callback', call);
  const it = running();
  const immediate = new Immediate(it.bound(call), args);
  it.immediates.push(immediate);
  return immediate;
}
export function clearTimeout(timer: unknown): void {
  running().timers.clear(timer);
}
export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate.call = null;
}
