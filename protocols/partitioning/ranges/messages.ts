/** The messages of range partitioning: forwarded requests and range transfers. */
import type { Command, Effects, RequestId, Response } from '../../../sim/engine/index.ts';
import type { Host, HostMessage, HostTimer, MachineSnapshot } from '../../common/index.ts';
import type { notes } from './note-kinds.ts';

/** A request that a router forwards to the presumed owner of its key. */
export type Forward = RequestId & {
  readonly type: 'Forward';
  readonly command: Command;
  /** Where the range begins, and the epoch under which the router knows it. */
  readonly start: string;
  readonly epoch: number;
};

export type Forwarded = RequestId & {
  readonly type: 'Forwarded';
  /** The range that answered. A scan gets answers from several. */
  readonly start: string;
  /** For a scan: the exclusive end key of that range, or null if it is unbounded. */
  readonly end?: string | null;
  readonly response: Response;
};

/** The route is stale: the receiver does not own the range in that epoch. */
export type Misrouted = RequestId & { readonly type: 'Misrouted'; readonly start: string };

/** A range and its contents, sent from its owner to the next owner. */
export interface Transfer {
  readonly type: 'Transfer';
  readonly start: string;
  /** The exclusive end key, or null if the range is unbounded. */
  readonly end: string | null;
  /** The epoch in which the receiver will own it. */
  readonly epoch: number;
  readonly content: MachineSnapshot;
}

/** The range is on the sender's disk, and not served yet. */
export interface Transferred {
  readonly type: 'Transferred';
  readonly start: string;
  readonly epoch: number;
}

/** Tells the receiver that the directory now names it as the owner. */
export interface Activate {
  readonly type: 'Activate';
  readonly start: string;
  readonly epoch: number;
}

/** A node's number of operations since its last report. */
interface Load {
  readonly type: 'Load';
  readonly operations: number;
}

export type RangeMessage =
  | Forward
  | Forwarded
  | Misrouted
  | Transfer
  | Transferred
  | Activate
  | Load
  | HostMessage;

export type RangeTimer = 'tick' | 'balance' | HostTimer;

export type RangeEffects = Effects<RangeMessage, RangeTimer, keyof typeof notes>;

/** `c1/3 get k2 @4` */
export function describeMessage(host: Host, message: RangeMessage): string {
  switch (message.type) {
    case 'Forward': {
      const { client, sequence, command, epoch } = message;
      const key = command['key'];
      const what = typeof key === 'string' ? `${command.type} ${key}` : command.type;
      return `${client}/${sequence} ${what} @${epoch}`;
    }
    case 'Forwarded':
    case 'Misrouted':
      return `${message.client}/${message.sequence}`;
    case 'Transfer':
    case 'Transferred':
    case 'Activate':
      return `[${message.start}.. @${message.epoch}`;
    case 'Load':
      return `${message.operations}`;
    default:
      return host.describe(message);
  }
}
