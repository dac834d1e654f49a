/** The ballots, messages and options of the Multi-Paxos. */
import type { PaxosBug } from '../bugs.ts';
import type { Storage } from '../storage.ts';

/** How many slots may be open at once, and so how many slots later a change of members holds. */
export const WINDOW = 8;

export type Ballot = [round: number, id: string];

export function compare(a: Ballot, b: Ballot): number {
  return a[0] - b[0] || Number(a[1] > b[1]) - Number(a[1] < b[1]);
}

export type Value<C> =
  | { kind: 'command'; command: C }
  | { kind: 'members'; members: string[] }
  | { kind: 'noop' };

export interface Vote<C> {
  slot: number;
  ballot: Ballot;
  value: Value<C>;
}

export interface Configuration {
  firstSlot: number;
  members: string[];
}

export interface Snapshot {
  slot: number;
  configurations: Configuration[];
  state: string;
}

export type Message<C> =
  | { type: 'prepare'; ballot: Ballot; applied: number }
  | { type: 'promise'; ballot: Ballot; votes: Vote<C>[] }
  | { type: 'accept'; vote: Vote<C> }
  | { type: 'accepted'; ballot: Ballot; slot: number }
  | { type: 'refused'; ballot: Ballot }
  | { type: 'heartbeat'; ballot: Ballot; applied: number }
  | { type: 'status'; applied: number }
  | { type: 'chosen'; values: [slot: number, value: Value<C>][] }
  | { type: 'snapshot'; snapshot: Snapshot };

export interface Options<C> {
  id: string;
  /** The founding members. A server that joins later gets the same list, and is not in it. */
  members: string[];
  send: (to: string, message: Message<C>) => void;
  storage: Storage;
  /** Gets chosen commands in order. After a restart, it gets those since the snapshot again. */
  apply: (command: C, slot: number) => void;
  /** Compacts the log after `every` slots. Without this option, the log only grows. */
  snapshots?: { every: number; take: () => string; restore: (state: string, slot: number) => void };
  bugs?: ReadonlySet<PaxosBug>;
}
