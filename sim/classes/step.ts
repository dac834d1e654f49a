/** One event at a node: what went in, and what came out. Types only. */
import type {
  CallSource,
  ClassDetails,
  Frames,
  NodeId,
  Plain,
  Request,
  RequestId,
  Response,
  RunFact,
} from '../engine/index.ts';
import type { Envelope } from './messages.ts';
import type { TimerChange } from './timers.ts';
import type { Fields } from './values.ts';
import type { WorkEvent } from './work.ts';

export interface Start {
  readonly kind: 'start';
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly options: Plain;
  readonly disk: Plain;
  readonly incarnation: number;
  readonly seed: number;
}

export type Input =
  | Start
  | WorkEvent
  | { readonly kind: 'message'; readonly from: NodeId; readonly envelope: Envelope }
  | { readonly kind: 'request'; readonly request: Request }
  | { readonly kind: 'timer'; readonly name: string; readonly key: string }
  | { readonly kind: 'written' };

export type Output =
  | TimerChange
  | WorkEvent
  | { readonly kind: 'send'; readonly to: NodeId; readonly envelope: Envelope }
  | { readonly kind: 'write'; readonly value: Plain; readonly barrier: boolean }
  | { readonly kind: 'respond'; readonly request: RequestId; readonly response: Response }
  | { readonly kind: 'fact'; readonly fact: RunFact }
  | { readonly kind: 'print'; readonly text: string };

export interface Step {
  readonly before: Step | null;
  /** The start is step 1. */
  readonly number: number;
  readonly input: Input;
  /** The node's two clocks, in milliseconds. */
  readonly wall: number;
  readonly steady: number;
  /** The signatures, and the copies of values, in the order in which the host made them. */
  readonly results: Plain[];
  /** What `observe` returned afterwards; null until the node has started. */
  seen: Fields | null;
  /** The delay of the last timer that it has fired. */
  timerMs?: number;
  /** Where that timer was set, once a replay has kept the stacks. */
  timerFrames?: Frames;
  dueBefore?: ClassDetails['dueBefore'];
  submissions?: NonNullable<ClassDetails['submissions']>;
  /** The writes of clients that it has confirmed. */
  confirmed?: readonly Request[];
  /** Its writes and sends, once a replay has kept their stacks. */
  sources?: CallSource[];
  /** The two lanes of the hash of all inputs up to here, once something has asked for it. */
  hashes: readonly [number, number] | null;
}
