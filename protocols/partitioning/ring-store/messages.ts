/** The messages of a store on a ring: to write and read copies, and to compare them. */
import type { Effects, NodeId, Plain, RequestId } from '../../../sim/engine/index.ts';
import type { Membership } from './membership.ts';

/** A value as its coordinator stamped it: the greater time, then the greater name, is the later. */
export type Version = { readonly value: Plain; readonly at: number; readonly node: NodeId };

/** DeCandia et al. 2007 (D) §4.5: keep this, unless you hold something newer. */
export type Store = RequestId & {
  readonly type: 'Store';
  readonly key: string;
  readonly version: Version;
};

/** It, or something newer, is on the sender's disk. */
export type Stored = RequestId & { readonly type: 'Stored' };

export type Fetch = RequestId & { readonly type: 'Fetch'; readonly key: string };

export type Fetched = RequestId & { readonly type: 'Fetched'; readonly version: Version | null };

/** D §4.7 and §4.8: who is in the ring, for all the sender knows; what the receiver should have. */
export interface Handover {
  readonly type: 'Handover';
  readonly ring: Membership;
  readonly items: readonly (readonly [key: string, version: Version])[];
}

/** These copies are on the sender's disk, and in this ring it is one of their owners. */
export interface TakenOver {
  readonly type: 'TakenOver';
  readonly ring: Membership;
  readonly items: Handover['items'];
}

export type StoreMessage = Store | Stored | Fetch | Fetched | Handover | TakenOver;

/** `resend` serves the operations of clients, `gossip` compares copies. */
export type StoreTimer = 'resend' | 'gossip';

export type StoreEffects = Effects<StoreMessage, StoreTimer>;

/** `c1/3 x=5`, `x y` */
export function describeMessage(message: StoreMessage): string {
  switch (message.type) {
    case 'Store':
      return `${requestName(message)} ${message.key}=${JSON.stringify(message.version.value)}`;
    case 'Fetch':
      return `${requestName(message)} ${message.key}`;
    case 'Fetched':
      return `${requestName(message)} ${JSON.stringify(message.version?.value ?? null)}`;
    case 'Stored':
      return requestName(message);
    default:
      return message.items.map(([key]) => key).join(' ');
  }
}

function requestName({ client, sequence }: RequestId): string {
  return `${client}/${sequence}`;
}
