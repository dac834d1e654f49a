/** Which pending events can happen next. */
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

/** A timer can fire only while it is armed, and nothing happens at a paused node. */
export function mayHappen(world: World, event: PendingEvent): boolean {
  if (event.kind === EventKind.timer) return world.isArmed(event);
  if (event.kind === EventKind.clientTimer) return world.isArmed(event);
  const node = world.nodes[event.actor];
  return node === undefined || !waitsFor(node, event, world.protocol.kernel);
}

/** Events wait for a paused node. For a node without power, only stream parts wait. */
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
