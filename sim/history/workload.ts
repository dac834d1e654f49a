/** A workload: the operations that clients issue, and when they issue them. */
import {
  mix,
  type Command,
  type Completion,
  type Queueing,
  type Workload,
} from '../engine/index.ts';
import { createArrivals, type Arrivals, type ArrivalsConfig } from './arrivals.ts';
import { appendOperations, type AppendConfig } from './workloads/append.ts';
import { bankOperations, type BankConfig } from './workloads/bank.ts';
import { counterOperations, type CounterConfig } from './workloads/counter.ts';
import { listAppendOperations, type ListAppendConfig } from './workloads/list-append.ts';
import type { Choose, Operations } from './workloads/operations.ts';
import { Registers } from './workloads/registers.ts';
import type { MapConfig, RegisterConfig } from './workloads/registers.ts';

export type OperationsConfig =
  | RegisterConfig
  | MapConfig
  | AppendConfig
  | CounterConfig
  | ListAppendConfig
  | BankConfig;

export type WorkloadConfig = {
  readonly clients: number;
  readonly operations: OperationsConfig;
  readonly arrivals: ArrivalsConfig;
  /** The number of operations per client, or null for no limit. */
  readonly limit: number | null;
  /** Only this many first operations of a client may be updates. Null means no limit. */
  readonly updates?: number | null;
  readonly finalReads?: Workload['finalReads'];
};

export function createWorkload(config: WorkloadConfig): Workload {
  const { clients, limit, updates, finalReads } = config;
  const arrivals = createArrivals(config.arrivals, clients, limit ?? Infinity);
  const mixed = createOperations(config.operations, clients);
  const reads = createOperations({ ...config.operations, readPercent: 100 }, clients);
  const last = { operation: limit ?? Infinity, update: updates ?? Infinity, finalReads };
  return new MixedWorkload(config.operations.kind, mixed, reads, arrivals, last);
}

function createOperations(config: OperationsConfig, clients: number): Operations {
  switch (config.kind) {
    case 'register':
    case 'map':
      return new Registers(config, clients);
    case 'append':
      return appendOperations(config);
    case 'counter':
      return counterOperations(config);
    case 'list-append':
      return listAppendOperations(config, clients);
    case 'bank':
      return bankOperations(config);
  }
}

/** The sequence numbers of a client's last operation, and of the last that may be an update. */
interface Last {
  readonly operation: number;
  readonly update: number;
  readonly finalReads: Workload['finalReads'];
}

/** A client reads at most this often in the time that writes get to spread. More adds only cost. */
const FINAL_READS = 20;

class MixedWorkload implements Workload {
  readonly kind: OperationsConfig['kind'];
  private readonly operations: Operations;
  private readonly reads: Operations;
  private readonly arrivals: Arrivals;
  private readonly last: Last;

  constructor(
    kind: OperationsConfig['kind'],
    operations: Operations,
    reads: Operations,
    arrivals: Arrivals,
    last: Last,
  ) {
    this.kind = kind;
    this.operations = operations;
    this.reads = reads;
    this.arrivals = arrivals;
    this.last = last;
  }

  get finalReads(): Workload['finalReads'] {
    return this.last.finalReads;
  }

  next(client: number, sequence: number, choose: Choose, nowUs = 0): Command | null {
    if (sequence > this.last.operation) return null;
    // Transactions move on to new keys, so a final read takes the keys of an earlier operation.
    if (nowUs >= (this.finalReads?.fromUs ?? Infinity))
      return this.reads.next(client, 1 + choose(sequence), choose);
    const operations = sequence > this.last.update ? this.reads : this.operations;
    return operations.next(client, sequence, choose);
  }

  pauseUs(client: number, sequence: number, choose: Choose, nowUs: number): number {
    const { finalReads: final } = this;
    if (final !== undefined && nowUs >= final.fromUs)
      return Math.ceil(final.spreadUs / FINAL_READS);
    return this.arrivals.pauseUs(client, sequence, choose, nowUs);
  }

  arrivalUs(client: number, sequence: number): number | undefined {
    return this.arrivals.arrivalUs?.(client, sequence);
  }

  queueing(): Queueing | undefined {
    return this.arrivals.queueing?.();
  }

  ended(client: number, command: Command, completion: Completion): void {
    this.operations.ended?.(client, command, completion);
  }

  hash(lane: number): number {
    return mix(this.arrivals.hash(lane), this.operations.hash?.(lane) ?? 0);
  }

  fork(): MixedWorkload {
    const [operations, reads] = [this.operations.fork(), this.reads.fork()];
    return new MixedWorkload(this.kind, operations, reads, this.arrivals.fork(), this.last);
  }
}
