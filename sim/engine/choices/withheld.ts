/** To withhold a message or a write for long is a fault: no progress is owed meanwhile. */
import { EventKind } from '../event.ts';
import { isTimer } from '../pending-events.ts';
import type { World } from '../world-interface.ts';
import { mayHappen } from './may-happen.ts';

/** Less is what any written order of a few events brings with it. */
const LONG_US = 1_000_000;
/** Looks are so far apart, for each goes through all that is pending. */
const STRIDE_US = 250_000;

/** Whether time that moves on to `at` leaves an event long overdue. Never in timed order. */
export function withholdsUntil(world: World, at: number): boolean {
  if (Math.floor(at / STRIDE_US) * STRIDE_US <= world.now || world.faultsPending > 0) return false;
  let isWithheld = false;
  world.schedule.each((event) => {
    // The time of a timer's event may be that of an earlier deadline.
    if (event.at + LONG_US >= at || isTimer(event)) return;
    isWithheld ||= event.kind !== EventKind.fault && mayHappen(world, event);
  });
  return isWithheld;
}
