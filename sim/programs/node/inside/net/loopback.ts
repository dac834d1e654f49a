/** Loopback traffic stays on its machine, so network faults do not affect it. */
import type { NodeId } from '../../../../engine/index.ts';
import { running } from '../../runtime.ts';
import type { Segment } from '../../../machine/part.ts';

/** A small delay, so that virtual time advances while two local sockets reply to each other. */
export const DELAY_MS = 0.05;

type Receive = (from: NodeId, segment: Segment) => void;
let receive: Receive | null = null;
/** Registers the function that receives loopback traffic. */
export function receiveHere(call: Receive): void {
  receive = call;
}

export function transmit(to: NodeId, segment: Segment): void {
  const it = running();
  if (to === it.id) it.timers.soon(() => receive?.(to, segment), DELAY_MS);
  else it.world.send(to, segment);
}
