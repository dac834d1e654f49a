/** Payments, markers, and the numbered parcels that carry both in order. */
import type { Effects } from '../../sim/engine/index.ts';

export type Body =
  | { readonly kind: 'payment'; readonly amount: number }
  /** §3.1: messages sent before the marker belong to the snapshot; later ones do not. */
  | { readonly kind: 'marker'; readonly snapshot: number };

interface Parcel {
  readonly type: 'Parcel';
  readonly number: number;
  readonly body: Body;
}

/** Everything up to this number has arrived. */
interface Receipt {
  readonly type: 'Receipt';
  readonly upTo: number;
}

export type CutMessage = Parcel | Receipt;
export type CutTimer = 'pay' | 'snapshot' | 'resend';
export type CutEffects = Effects<CutMessage, CutTimer>;

/** `payment 10`, `marker of snapshot 1`, `up-to=3` */
export function describeMessage(message: CutMessage): string {
  if (message.type === 'Receipt') return `up-to=${message.upTo}`;
  const { body } = message;
  return body.kind === 'payment' ? `payment ${body.amount}` : `marker of snapshot ${body.snapshot}`;
}
