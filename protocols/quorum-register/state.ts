/** A node's state, as a replica of every register and as a coordinator. */
import type { NodeId, Plain, RequestId, WriteToken } from '../../sim/engine/index.ts';
import type { Table } from '../common/index.ts';
import {
  initial,
  type RegisterEffects,
  type RegisterMessage,
  type Timestamp,
  type Version,
} from './messages.ts';
import type { RegisterOptions } from './options.ts';
import type { RegisterRules } from './rules.ts';

/** A client's last write for which this node has chosen a timestamp. */
export type Write = Timestamp & {
  readonly sequence: number;
  readonly key: string;
  /** A write quorum has it. */
  readonly acknowledged: boolean;
};

/** An operation that this node coordinates. */
export interface Operation extends RequestId {
  readonly type: 'read' | 'write';
  readonly key: string;
  /** The value to write, or null for a read. */
  readonly value: Plain;
  phase: 'query' | 'propagate';
  /** The newest version found by the query; then the one that is propagated. */
  version: Version;
  /** The nodes that have answered in this phase. */
  answered: NodeId[];
  /** The disk write that must complete before the coordinator's own copy counts. */
  token: WriteToken;
  /** The number of timer ticks in this phase. */
  ticks: number;
}

export interface RegisterState {
  // On disk.
  registers: Table<Version>;
  /** By client, so that a retried or duplicated request does not write twice. */
  writes: Table<Write>;
  /** The greatest counter that this node has chosen. */
  lastCounter: number;

  // Volatile.
  operations: Operation[];
  /** The latest write to the disk, and the latest one that is durable. */
  lastPersist: WriteToken;
  durableUpTo: WriteToken;

  readonly nodes: readonly NodeId[];
  readonly options: RegisterOptions;
}

export function versionOf(state: RegisterState, key: string): Version {
  return state.registers.get(key) ?? initial;
}

/** Stores a propagated version. Returns true if it is new and must be persisted. */
export function storeIfNewer(
  rules: RegisterRules,
  state: RegisterState,
  key: string,
  version: Version,
): boolean {
  if (!rules.replicaTakes(versionOf(state, key), version)) return false;
  state.registers.set(key, version);
  return true;
}

/** Writes to disk. Messages sent afterwards wait for the write. */
export function persist(
  rules: RegisterRules,
  state: RegisterState,
  effects: RegisterEffects,
): void {
  state.lastPersist = effects.persist({ barrier: rules.acknowledgementWaitsForDisk });
}

export function operationOf(
  state: RegisterState,
  { client, sequence }: RequestId,
): Operation | undefined {
  return state.operations.find((one) => one.client === client && one.sequence === sequence);
}

/** Sends the current phase's message to all nodes that have not answered it. */
export function sendToMissing(
  state: RegisterState,
  operation: Operation,
  effects: RegisterEffects,
): void {
  const message = messageOf(operation);
  for (const node of state.nodes) {
    if (node !== effects.self && !operation.answered.includes(node)) effects.send(node, message);
  }
}

function messageOf({ client, sequence, key, phase, version }: Operation): RegisterMessage {
  if (phase === 'query') return { type: 'Query', client, sequence, key };
  return { type: 'Propagate', client, sequence, key, version };
}
