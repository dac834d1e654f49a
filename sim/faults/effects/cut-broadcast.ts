/** A crash between two sends of one step. */
import { byAge, EventKind, streamOf, type PendingEvent, type World } from '../../engine/index.ts';
import type { CutBroadcastFault } from '../fault.ts';
import type { Performed } from '../performed.ts';
import { performCrash } from './nodes.ts';

/** The messages and answers in flight that a node has sent in this event, in their order. */
export function sendsOf(world: World, eventIndex: number): PendingEvent[] {
  const sends: PendingEvent[] = [];
  world.schedule.each((event) => {
    const isOfNode = event.kind === EventKind.message || event.kind === EventKind.response;
    if (isOfNode && event.cause === eventIndex && streamOf(event) === null) sends.push(event);
  });
  return sends.sort(byAge);
}

/** It must directly follow the step, or later effects of the node could have become visible. */
export function performCutBroadcast(world: World, fault: CutBroadcastFault): Performed {
  const sender = world.actorIndex.get(fault.node);
  const sends = sendsOf(world, world.eventIndex - 1).filter(({ from }) => from === sender);
  const unsent = sends.slice(fault.sent);
  if (unsent.length === 0) return skipped(fault, 'the step before it had no further send');
  const { undo } = performCrash(world, { kind: 'crash', nodes: [fault.node] });
  if (undo === null) return skipped(fault, 'the node cannot crash');
  const actors = [...world.actorIndex.keys()];
  const missed = new Set(unsent.map(({ actor }) => actors[actor] as string));
  for (const event of unsent) if (world.schedule.has(event)) world.schedule.remove(event);
  return { done: { ...fault, nodes: [fault.node], missed: [...missed] }, undo };
}

function skipped(fault: CutBroadcastFault, why: string): Performed {
  return { done: { ...fault, skipped: why }, undo: null };
}
