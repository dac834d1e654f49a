/** What a program says to itself stays on its machine: no network delays, loses or cuts it. */
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../runtime.ts';
import type { Part } from '../part.ts';

/** In milliseconds: time passes, so that two sockets that answer each other never stop it. */
export const DELAY_MS = 0.05;

type Receive = (from: NodeId, part: Part) => void;
let receive: Receive | null = null;
/** Says who takes what arrives. */
export function receiveHere(call: Receive): void {
  receive = call;
}

export function transmit(to: NodeId, part: Part): void {
  const it = running();
  if (to === it.id) it.timers.soon(() => receive?.(to, part), DELAY_MS);
  else it.world.send(to, part);
}
