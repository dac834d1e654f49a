/** The read-only view of a world that monitors, fault timelines and observers get. */
import type { Answer, EventRecord, FaultAction, Payload, PendingEvent } from './event.ts';
import type { ClientsConfig } from './nodes/clients.ts';
import type { Note } from './notes.ts';
import type { AnyProtocol, Command, Completion, LogEvent, NodeId, Plain } from './protocol.ts';
import type { Signature } from './protocol.ts';

/** Whether a node runs, is paused, or has crashed. */
export type NodeStatus = 'up' | 'paused' | 'down';

/** One node, as a monitor reads it. */
export interface NodeView {
  readonly id: NodeId;
  readonly index: number;
  readonly status: NodeStatus;
  /** The protocol's state; a node that is down has none. */
  readonly state: object | null;
  /** What its disk would hold after a crash now. */
  readonly durable: object | null;
  /** While its machine is destroyed: what its disk held until then. */
  readonly destroyedDisk?: object | null | undefined;
  /** Starts at 0 and increases with every restart. */
  readonly incarnation: number;
  /** Whether what it sends now waits for a write. A view that a test builds may omit it. */
  readonly waitsForDisk?: boolean;
  /** Whether any write is open, also one that holds no message back. */
  readonly isWriting?: boolean;
  /** Equals `eventIndex` if the node has sent a message in this event. */
  readonly sentAt?: number | undefined;
  /** Equals `eventIndex` if the node has begun a write in this event. */
  readonly wroteAt?: number | undefined;
  /** Its answers to a scenario's own requests, in the last event that had any. */
  readonly scriptAnswers?: readonly ScriptAnswer[] | undefined;
}

interface ScriptAnswer extends Answer {
  readonly event: number;
  /** Absent if the node has kept only the id of the request. */
  readonly command?: Command | undefined;
}

/** The cluster, as a monitor reads it after each event. */
export interface WorldView {
  readonly protocol: AnyProtocol;
  readonly options: unknown;
  readonly nodeIds: readonly NodeId[];
  readonly nodes: readonly NodeView[];
  /** The nodes that are not Byzantine. Agreement properties apply only to these. */
  readonly correctNodes: readonly NodeView[];
  /** Whether the node with this index is Byzantine. Once it is, it stays so for the run. */
  isByzantine(node: number): boolean;
  /** Verifies a signature over a payload. */
  isSigned(signature: Signature, payload: Plain): boolean;
  /** The clients, their workload and their history. Null if there are no clients. */
  readonly clientsConfig: ClientsConfig | null;
  /** The configured loss and latency. A view that a test builds may omit it. */
  readonly network?: {
    /** The factor by which loss slows progress. Infinity if all messages are lost. */
    readonly lossFactor: number;
    /** The round trip between the most distant regions. */
    readonly roundTripUs: number;
  };
  /** Microseconds of virtual time. */
  readonly now: number;
  /** The index of the event that is happening, or of the last one; -1 before the first. */
  readonly eventIndex: number;
  /** Timeline faults that have begun and not ended, or are still to come. */
  readonly faultsPending: number;
  /** The time at which the last fault began or ended, in microseconds. */
  readonly lastFaultAt: number;
}

/** A message, request or response that left an actor. */
export interface SendRecord {
  readonly from: number;
  readonly to: number;
  readonly payload: Payload;
  /** `dropped` names the rule that dropped it. */
  readonly dropped: string | null;
}

/** Sees everything that happens in a run; it must not change the world. */
export interface Observer {
  beforeEvent?(event: PendingEvent): void;
  afterEvent(world: WorldView, record: EventRecord): void;
  onSend?(send: SendRecord): void;
  /** A program has handled one input. Its messages and log events follow. */
  onTick?(node: number, tick: object): void;
  onLog?(node: number, event: LogEvent): void;
  /** A node has said what it decides. Protocols write notes only if this method exists. */
  onNote?(node: number, note: Note): void;
  /** A fault was performed; names such as {leader} are resolved. */
  onFault?(done: FaultAction): void;
  /** A node responds to a scenario's own request. No message is sent, because no client waits. */
  onScriptAnswer?(node: number, answer: Answer): void;
  onOutcome?(client: number, sequence: number, completion: Completion): void;
}
