/** Lets a crash or a partition fall between two segments of a write that is on its way. */
import { byAge, type HeldPart, type PendingEvent } from '../event.ts';
import type { AnyMessage } from '../protocol.ts';
import type { World } from '../world-interface.ts';
import { watchHeld } from './carrier.ts';
import { partsUnderWay, removePart, streamOf } from './streams.ts';

/**
 * On each connection over a severed link, cuts the first write that the kernel can cut. Its head
 * still arrives. Its tail and all later parts are held, as if they had been sent after the fault.
 */
export function cutWrites(world: World, isSevered: (from: number, to: number) => boolean): void {
  const { protocol, schedule } = world;
  if (protocol.kernel?.cut === undefined) return;
  const inFlight: PendingEvent[] = [];
  schedule.each((event) => {
    const isOnItsWay = streamOf(event) !== null && event.at > world.now;
    if (isOnItsWay && isSevered(event.from, event.actor)) inFlight.push(event);
  });
  for (const event of inFlight.toSorted(byAge)) {
    if (schedule.has(event)) cutWrite(world, event);
  }
}

function cutWrite(world: World, event: PendingEvent): void {
  const { kind, at, from, actor: to, cause } = event;
  const message = event.payload as AnyMessage;
  const receiverState = world.nodes[to]?.state;
  if (!receiverState) return;
  const cut = world.protocol.kernel?.cut?.(message, world.options, {
    sender: world.nodeIds[from] as string,
    receiver: world.nodeIds[to] as string,
    receiverState,
    runSeed: world.config.seed,
  });
  if (!cut) return;
  const parts = partsUnderWay(world, from, to, message).filter(({ id }) => id >= event.id);
  for (const part of parts) removePart(world, part);
  world.schedule.add(kind, at, to, from, cut.head, '', '', cause);
  const held = parts.map((part): HeldPart => {
    const payload = part.id === event.id ? cut.tail : (part.payload as AnyMessage);
    return { from, to, payload, cause: part.cause, sentAt: world.now };
  });
  // Parts that are already held were sent later.
  world.heldParts = [...held, ...world.heldParts];
  watchHeld(world, held[0] as HeldPart);
  world.log(from, { event: 'machine', context: cut.report });
}
