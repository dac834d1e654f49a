/**
 * Chandy and Lamport assume channels that lose nothing and keep the order (§2.1). These links make
 * them of a network that does neither: numbered, repeated until acknowledged, taken in order.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Body, CutEffects } from './messages.ts';
import type { CutState, Link } from './state.ts';

/** On disk before it is sent: what this node has paid it no longer has. */
export function put(state: CutState, to: NodeId, body: Body, effects: CutEffects): void {
  const link = linkTo(state, to);
  link.outgoing.push(body);
  effects.persist();
  const number = link.acknowledged + link.outgoing.length;
  effects.send(to, { type: 'Parcel', number, body });
  if (link.outgoing.length === 1) startResending(state, to, effects);
}

/** Whether the parcel is the next one. What came before or comes too early is not looked at. */
export function isNext(state: CutState, from: NodeId, number: number): boolean {
  const link = linkTo(state, from);
  if (number !== link.received + 1) return false;
  link.received = number;
  return true;
}

export function onReceipt(state: CutState, from: NodeId, upTo: number, effects: CutEffects): void {
  const link = linkTo(state, from);
  const count = upTo - link.acknowledged;
  if (count <= 0 || count > link.outgoing.length) return;
  link.outgoing.splice(0, count);
  link.acknowledged = upTo;
  if (link.outgoing.length === 0) effects.cancelTimer('resend', from);
}

export function resend(state: CutState, to: NodeId, effects: CutEffects): void {
  const { outgoing, acknowledged } = linkTo(state, to);
  outgoing.forEach((body, i) => {
    effects.send(to, { type: 'Parcel', number: acknowledged + 1 + i, body });
  });
  if (outgoing.length > 0) startResending(state, to, effects);
}

function linkTo({ links }: CutState, node: NodeId): Link {
  return (links[node] ??= { outgoing: [], acknowledged: 0, received: 0 });
}

function startResending({ options }: CutState, to: NodeId, effects: CutEffects): void {
  effects.setTimer('resend', options.resendMs, options.resendMs, to);
}
