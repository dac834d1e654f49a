/** Which pending events could be next: what waits for its node could not. */
import { Choices } from './choices.ts';
import { EventKind, type PendingEvent } from '../event.ts';
import type { NodeRuntime } from '../nodes/node.ts';
import type { Enabled } from './strategy.ts';
import type { AnyMessage } from '../message.ts';
import type { Kernel } from '../network/kernel.ts';
import { streamOf } from '../network/streams.ts';
import type { World } from '../world-interface.ts';

/** All choices of a world at this moment. */
export function enabled(world: World): Enabled {
  const choices = new Choices().begin(world);
  choices.end();
  return choices;
}

/** Whether a pending event could be next: timers while armed, nothing at a paused node. */
export function mayHappen(world: World, event: PendingEvent): boolean {
  if (event.kind === EventKind.timer) return world.isArmed(event);
  if (event.kind === EventKind.clientTimer) return world.isArmed(event);
  const node = world.nodes[event.actor];
  return node === undefined || !waitsFor(node, event, world.protocol.kernel);
}

/** A paused node gets all of it later; one without power what comes for it in streams. */
export function waitsFor(
  { status, hasPower }: NodeRuntime,
  event: PendingEvent,
  kernel?: Kernel,
): boolean {
  if (status === 'up') return false;
  const isPart = streamOf(event) !== null;
  if (status === 'down') return !hasPower && isPart;
  return !isPart || kernel?.takes(event.payload as AnyMessage) !== true;
}
