/** The messages that are lost just before a liveness check. */
import { EventKind, eventIdentity, leftOf, streamOf } from '../engine/index.ts';
import type { PendingEvent, World } from '../engine/index.ts';
import { isSenderDown } from '../faults/index.ts';

/** Held messages would arrive now and repair what the protocol must recover from by itself. */
export function loseMessages(world: World, messages = inFlight(world)): void {
  for (const event of messages) {
    if (world.violation !== null) return;
    if (leftOf(world, 'losses') <= 0 && !isSenderDown(world, event)) continue;
    const message = eventIdentity(world, event);
    world.perform(world.scheduleFault(world.now, { kind: 'lose', message }));
  }
}

export function inFlight(world: World): PendingEvent[] {
  const messages: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.kind === EventKind.message && streamOf(event) === null) messages.push(event);
  });
  return messages;
}
