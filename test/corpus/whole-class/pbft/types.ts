/** The messages, durable state and options of the PBFT. */

/** How far past its last executed slot a replica goes. It bounds the gap a primary can leave. */
export const WINDOW = 16;

/** Equal strings are the same request, so a client puts its name and a counter in each. */
export type Request = string;

/** Plain data that only `verify` understands. */
export type Signature = unknown;

/** A request's place in the order. The request serves as its own digest, and null fills a gap. */
export interface Proposal {
  view: number;
  sequence: number;
  request: Request | null;
}

export type Phase = 'pre-prepare' | 'prepare' | 'commit';

/** One replica's signed support for a proposal. */
export interface Vote<P extends Phase = Phase> extends Proposal {
  type: P;
  replica: string;
  signature: Signature;
}

export interface PreparedCertificate {
  prePrepare: Vote<'pre-prepare'>;
  prepares: Vote<'prepare'>[];
}

export interface CommitCertificate extends Proposal {
  commits: Vote<'commit'>[];
}

export interface ViewChange {
  type: 'view-change';
  view: number;
  replica: string;
  prepared: PreparedCertificate[];
  signature: Signature;
}

export interface NewView {
  type: 'new-view';
  view: number;
  viewChanges: ViewChange[];
  prePrepares: Vote<'pre-prepare'>[];
  signature: Signature;
}

export interface Status {
  type: 'status';
  view: number;
  changingView: boolean;
  lastExecuted: number;
}

export type Message =
  | { type: 'request'; request: Request }
  | Vote<'pre-prepare'>
  | Vote<'prepare'>
  | Vote<'commit'>
  | ViewChange
  | NewView
  | Status
  | { type: 'committed'; certificates: CommitCertificate[] };

/** What a replica knows of one sequence number. Only the certificates outlast a view. */
export interface Slot {
  sequence: number;
  prePrepare: Vote<'pre-prepare'> | null;
  prepares: Vote<'prepare'>[];
  commits: Vote<'commit'>[];
  /** From the latest view in which this replica prepared the slot. */
  prepared: PreparedCertificate | null;
  committed: CommitCertificate | null;
}

interface DurableState {
  view: number;
  changingView: boolean;
  newView: NewView | null;
  slots: Slot[];
  pending: Request[];
}

export interface Options {
  id: string;
  /** Every replica, this one included, in the same order everywhere. */
  replicas: string[];
  send: (to: string, message: Message) => void;
  /** A synchronous store of one value, which is durable when `save` returns. */
  storage: { load: () => DurableState | undefined; save: (state: DurableState) => void };
  sign: (value: unknown) => Signature;
  verify: (signer: string, value: unknown, signature: Signature) => boolean;
  /** Gets each request once, in order. After a restart, it gets them again from the first. */
  execute?: (request: Request, sequence: number) => void;
}
