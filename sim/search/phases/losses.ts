/** The messages that are lost just before a liveness check. */
import { byAge, EventKind, eventIdentity, leftOf, streamOf } from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';
import { isSenderDown } from '../../faults/index.ts';
import type { Rng } from '../rng.ts';

/** Held messages would arrive now and repair what the protocol must recover from by itself. */
export function loseMessages(world: World, messages = inFlight(world)): void {
  for (const event of messages) {
    if (world.violation !== null) return;
    if (leftOf(world, 'losses') <= 0 && !isSenderDown(world, event)) continue;
    const message = eventIdentity(world, event);
    world.perform(world.scheduleFault(world.now, { kind: 'lose', message }));
  }
}

/** Crashes the latest sender, whose messages then reach only some nodes. */
export function interruptBroadcast(world: World, rng: Rng): void {
  const messages = inFlight(world).sort(byAge);
  const sender = world.nodes[messages.at(-1)?.from ?? -1];
  if (sender === undefined || world.violation !== null) return;
  if (sender.status !== 'down' && leftOf(world, 'crashes') > 0) {
    world.perform(world.scheduleFault(world.now, { kind: 'crash', nodes: [sender.id] }));
  }
  const isMissed = world.nodes.map(() => rng.below(2) === 0);
  loseMessages(
    world,
    messages.filter(({ from, actor }) => from === sender.index && isMissed[actor]),
  );
}

function inFlight(world: World): PendingEvent[] {
  const messages: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.kind === EventKind.message && streamOf(event) === null) messages.push(event);
  });
  return messages;
}
