/** The engine's view of clients: their number, their workload and the history that they record. */
import { merged } from '../clone.ts';
import type { Command, Completion, ClientProtocol, Plain, Request } from '../protocol.ts';

/** From `fromUs` clients only read. Reads must agree `spreadUs` after the last write or fault. */
interface FinalReads {
  readonly fromUs: number;
  readonly spreadUs: number;
}

/** Decides what clients do. A stateful workload copies its state in fork(). */
export interface Workload {
  /** The kind of operations, for checkers. */
  readonly kind?: string;
  readonly finalReads?: FinalReads | undefined;
  /** The client's next command, or null when it has finished. `choose` draws in [0, bound). */
  next(
    client: number,
    sequence: number,
    choose: (bound: number) => number,
    nowUs?: number,
  ): Command | null;
  /**
   * Microseconds from the end of operation `sequence` (0: the start of the run) to the client's
   * next one. An open-loop workload needs `nowUs`, because its operations start at fixed times.
   */
  pauseUs(
    client: number,
    sequence: number,
    choose: (bound: number) => number,
    nowUs: number,
  ): number;
  /** In an open loop, when the operation arrives that the last `pauseUs` has planned. */
  arrivalUs?(client: number, sequence: number): number | undefined;
  /** In an open loop, how the arrivals have waited so far. */
  queueing?(): Queueing | undefined;
  /** Reports the result of an operation, for workloads that react to it. */
  ended?(client: number, command: Command, completion: Completion): void;
  /** A 32-bit hash of its state, if it has any. */
  hash?(lane: number): number;
  fork(): Workload;
}

export interface Queueing {
  /** Whether all clients take their arrivals from one queue. */
  readonly isShared: boolean;
  readonly arrivals: number;
  /** The arrivals after the start-up that waited for their client while another was idle. */
  readonly needlessWaits: number;
}

/** By the kind of the workload: the scripted commands that the model of its history knows. */
export const SCRIPTED_COMMANDS: Readonly<Record<string, readonly string[]>> = {
  register: ['get', 'put'],
  map: ['get', 'put', 'delete'],
  append: ['get', 'put', 'append'],
  counter: ['get', 'add'],
};

/** Records what clients see. */
export interface HistorySink {
  invoked(client: number, sequence: number, command: Command, at: number, event: number): void;
  completed(
    client: number,
    sequence: number,
    completion: Completion,
    at: number,
    event: number,
  ): void;
  /** A scripted request arrives. It gets a client of its own, after the `clients` others. */
  invokedByScript?(clients: number, request: Request, at: number, event: number): void;
  /** A node confirms a scripted request. Ignored unless that is open in the history. */
  confirmedToScript?(sequence: number, value: Plain, at: number, event: number): void;
  /** The client whose operation ended in this event, if any. */
  endedAt?(event: number): { readonly client: number; readonly completion: Completion } | null;
  /** A 32-bit hash of the history so far, on which a checker's verdict depends. */
  hash?(lane: number): number;
  fork(): HistorySink;
}

export interface ClientsConfig {
  readonly count: number;
  readonly protocol: ClientProtocol;
  readonly options: Plain;
  readonly workload: Workload;
  readonly history: HistorySink | null;
}

/** Each world has its own workload and history. */
export function forkClients(config: ClientsConfig | null): ClientsConfig | null {
  if (config === null) return null;
  const history = config.history?.fork() ?? null;
  return merged(config, { workload: config.workload.fork(), history });
}
