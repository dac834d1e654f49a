/** Applies `bounds` to faults of messages. `effects/nodes.ts` counts those of nodes. */
import { leftOf, noteRefusal, spend, type PendingEvent, type World } from '../engine/index.ts';
import { findMessage } from './effects/one-message.ts';
import { decidersOf } from './electorate.ts';
import type { Fault } from './fault.ts';
import { isProbe } from './probe.ts';

/** Counts the fault, or returns false if the bounds do not allow it. */
export function admit(world: World, fault: Fault): boolean {
  switch (fault.kind) {
    case 'request':
      if (leftOf(world, 'requests') > 0 || !isProbe(fault)) return spend(world, 'requests');
      // A log cannot show progress without a request.
      world.isBeyondBounds = true;
      return true;
    case 'lose': {
      if (leftOf(world, 'losses') === Infinity) return true;
      const event = findMessage(world, fault.message);
      return event === null || isSenderDown(world, event) || spend(world, 'losses');
    }
    case 'repeat':
      return spend(world, 'repeats');
    case 'duplicate':
    case 'replay-old':
      // These make any number of copies.
      if (leftOf(world, 'repeats') === Infinity) return true;
      noteRefusal(world, 'repeats');
      return false;
    default:
      return true;
  }
}

/** Even on reliable links, a node that crashes during a broadcast may reach only some peers. */
export function isSenderDown({ nodes }: World, { from }: PendingEvent): boolean {
  return nodes[from]?.status === 'down';
}

/** Notes when too many nodes are down for good. */
export function noteIfStranded(world: World): void {
  if (leftOf(world, 'restarts') > 0) return;
  const running = world.nodes.filter(({ status }) => status !== 'down');
  if (running.length === world.nodes.length) return;
  const correct = running.map(({ index }) => index).filter((node) => !world.isByzantine(node));
  if (correct.length > 0 && decidersOf(world)(correct)) return;
  world.usage = { ...world.usage, isStranded: true };
}
