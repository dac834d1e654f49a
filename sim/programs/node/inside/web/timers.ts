/**
 * Replaces undici's timers, which use one coarse clock for the whole real process. Here each
 * program has its own clock.
 */
import { running } from '../../runtime.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import type { Call, Timer } from '../timer-queue.ts';

/** As in undici, timers longer than a second do not keep the process alive. */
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
