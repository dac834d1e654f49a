/**
 * In the place of undici's own timers, which keep one coarse clock for the whole process: here
 * each program has its clock.
 */
import { running } from '../../runtime.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import type { Call, Timer } from '../timer-queue.ts';

/** Longer ones are coarse with undici, and keep no process alive. */
function start(call: Call, ms: number, given: unknown): Timer {
  const timer = setTimeout(call, ms, given);
  return ms > 1000 ? timer.unref() : timer;
}
const startFast = (call: Call, ms: number, given: unknown): Timer =>
  setTimeout(call, ms, given).unref();

export { start as setTimeout, startFast as setFastTimeout };
export { clearTimeout, clearTimeout as clearFastTimeout };
export const now = (): number => running().uptime();
export const tick = (): void => {};
export const reset = (): void => {};
export const kFastTimer = Symbol('kFastTimer');
