/** Pending events. Each is an immutable record that forked worlds share. */
import type { AnyMessage, Command, NodeId, Plain, Request, Response } from './protocol.ts';

/** The longest duration, in microseconds. The event queue can represent slightly more. */
export const LONGEST_US = 7_200_000_000;

/** The kinds of events. Small integers, because the event loop switches on them. */
export const EventKind = {
  /** A message between nodes arrives. */
  message: 0,
  /** A client's request arrives at a node. */
  request: 1,
  /** A node's response arrives at a client. */
  response: 2,
  /** A client begins its next operation. */
  invoke: 3,
  /** A timer of a client fires. */
  clientTimer: 4,
  /** A disk write of a node completes, or other work in its background. */
  disk: 5,
  /** A timer of a node fires. */
  timer: 6,
  /** A fault begins or ends. */
  fault: 7,
} as const;
export type EventKind = (typeof EventKind)[keyof typeof EventKind];

export const kindNames: readonly string[] = [
  'message',
  'request',
  'response',
  'invoke',
  'client-timer',
  'disk',
  'timer',
  'fault',
];

/** A fault as data. `kind` selects the code that performs it; the other fields are parameters. */
export interface FaultAction {
  readonly kind: string;
  readonly [parameter: string]: Plain | undefined;
}

/** The content of an event, or null for kinds that have none. */
export type Payload = AnyMessage | Request | Answer | FaultAction | Command | null;

/** A response in flight to a client. */
export interface Answer {
  readonly sequence: number;
  readonly response: Response;
}

export interface PendingEvent {
  readonly kind: EventKind;
  /** When it is due, in microseconds of virtual time; it may be performed later, never earlier. */
  readonly at: number;
  /** The actor it happens to: a node's index, or nodeCount + client's index, or -1 (the world). */
  readonly actor: number;
  /** The actor that sent it, or -1. */
  readonly from: number;
  readonly payload: Payload;
  /** The timer's name, or ''. */
  readonly name: string;
  /** The timer's key, or ''. */
  readonly key: string;
  /** The index of the event that created it, or -1. */
  readonly cause: number;
  /** Increases with creation. It breaks ties and defines which event is the oldest. */
  readonly id: number;
  /** Its slot in `PendingEvents`. */
  readonly slot: number;
}

/** An event that has happened, as observers and traces see it. */
export interface EventRecord {
  readonly index: number;
  /** Microseconds. */
  readonly at: number;
  readonly event: PendingEvent;
}

/** The name of the node with this index: n1 has index 0. */
export function nodeName(index: number): NodeId {
  return interned(`n${index + 1}`);
}

/** Cached, because every check of a history needs a name for each operation. */
const clientNames: string[] = [];

export function clientName(index: number): string {
  return (clientNames[index] ??= interned(`c${index + 1}`));
}

/** V8 interns property names, and compares interned strings by address. */
function interned(text: string): string {
  return Object.keys({ [text]: 0 })[0] as string;
}

/** The type of a payload, for error messages. */
export function payloadType(payload: Payload): string {
  if (payload === null) return 'an event';
  if ('type' in payload && typeof payload.type === 'string') return payload.type;
  return 'command' in payload ? 'a request' : 'an event';
}

/** A stream part that a partition holds back. `from` and `to` are node indices. */
export interface HeldPart {
  readonly from: number;
  readonly to: number;
  readonly payload: AnyMessage;
  /** The event that sent it. */
  readonly cause: number;
  /** Microseconds. */
  readonly sentAt: number;
}

export function byAge(a: PendingEvent, b: PendingEvent): number {
  return a.id - b.id;
}

/** The faults that have happened, the latest first; forks share the earlier ones. */
export interface Struck {
  readonly action: FaultAction;
  /** What it did, with placeholders resolved: it may have hit no node. */
  readonly done: FaultAction;
  readonly at?: number;
  /** The index of its event. */
  readonly event?: number;
  readonly before: Struck | null;
}
