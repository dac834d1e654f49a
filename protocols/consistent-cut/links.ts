/**
 * Chandy and Lamport assume reliable FIFO channels (§2.1). These links provide them on a lossy,
 * reordering network: messages are numbered, resent until acknowledged, and accepted in order.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Body, CutEffects } from './messages.ts';
import type { CutState, Link } from './state.ts';

/** Queues a message. It is persisted before it is sent, so a crash cannot undo a payment. */
export function put(state: CutState, to: NodeId, body: Body, effects: CutEffects): void {
  putToAll(state, [to], body, effects);
}

/** Queues all copies before the first write, so that a crash leaves all of them or none. */
export function putToAll(
  state: CutState,
  nodes: readonly NodeId[],
  body: Body,
  effects: CutEffects,
): void {
  for (const to of nodes) ensureLink(state, to).outgoing.push(body);
  for (const to of nodes) {
    const link = ensureLink(state, to);
    effects.persist();
    const number = link.acknowledged + link.outgoing.length;
    effects.send(to, { type: 'Parcel', number, body });
    if (link.outgoing.length === 1) startResending(state, to, effects);
  }
}

/** Whether the parcel is the next in order. Duplicates and early parcels are ignored. */
export function isNext(state: CutState, from: NodeId, number: number): boolean {
  const link = ensureLink(state, from);
  if (number !== link.received + 1) return false;
  link.received = number;
  return true;
}

export function onReceipt(state: CutState, from: NodeId, upTo: number, effects: CutEffects): void {
  const link = ensureLink(state, from);
  const count = upTo - link.acknowledged;
  if (count <= 0 || count > link.outgoing.length) return;
  link.outgoing.splice(0, count);
  link.acknowledged = upTo;
  if (link.outgoing.length === 0) effects.cancelTimer('resend', from);
}

export function resend(state: CutState, to: NodeId, effects: CutEffects): void {
  const { outgoing, acknowledged } = ensureLink(state, to);
  outgoing.forEach((body, i) => {
    effects.send(to, { type: 'Parcel', number: acknowledged + 1 + i, body });
  });
  if (outgoing.length > 0) startResending(state, to, effects);
}

function ensureLink({ links }: CutState, node: NodeId): Link {
  return (links[node] ??= { outgoing: [], acknowledged: 0, received: 0 });
}

function startResending({ options }: CutState, to: NodeId, effects: CutEffects): void {
  effects.setTimer('resend', options.resendMs, options.resendMs, to);
}
