/** Finds the changed rows and records, for the invariants of commit over replicated groups. */
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Machine } from '../../common/index.ts';
import type { Row, TransactionRecord } from '../replicated/record.ts';
import type { ReplicatedState } from '../replicated/state.ts';

/** What has changed in a replica. After a restart, that is everything. */
export interface Changed {
  readonly group: string;
  /** How many log entries made these changes. */
  readonly entries: number;
  readonly rows: readonly (readonly [key: string, row: Row])[];
  readonly records: readonly (readonly [key: string, record: TransactionRecord])[];
}

/** The fields of a group's replica that the invariants read. */
export interface Replica {
  readonly machine: Machine;
  readonly lastApplied: number;
}

/** A replica as it was last observed. */
interface Seen extends Replica {
  readonly incarnation: number;
}

/** O(groups of the node + changed keys) after an event. */
export class Changes {
  /** By group and node. */
  private readonly seen: Map<string, (Seen | undefined)[]>;

  constructor(seen: Map<string, (Seen | undefined)[]> = new Map()) {
    this.seen = seen;
  }

  /** This node's replicas that have changed since the last call. */
  of(world: WorldView, node: number): Changed[] {
    const changed: Changed[] = [];
    const replicas = replicasOf(world, node);
    for (const group of Object.keys(replicas)) {
      const { machine, lastApplied } = replicas[group] as Replica;
      const byNode = this.seen.get(group) ?? [];
      const last = byNode[node];
      if (last?.machine.version === machine.version) continue;
      const incarnation = world.nodes[node]?.incarnation ?? 0;
      byNode[node] = { machine: machine.fork(), lastApplied, incarnation };
      this.seen.set(group, byNode);
      const before = last?.incarnation === incarnation ? last : undefined;
      const all = machine.writtenSince(before?.machine);
      const rows = all.filter((value) => !isRecord(value)) as unknown as Changed['rows'];
      const records = all.filter(isRecord) as unknown as Changed['records'];
      changed.push({ group, entries: lastApplied - (before?.lastApplied ?? 0), rows, records });
    }
    return changed;
  }

  fork(): Changes {
    return new Changes(new Map([...this.seen].map(([group, byNode]) => [group, byNode.slice()])));
  }
}

/** A client's record in each replica of this node that has one. */
export function recordsOf(world: WorldView, node: number, client: string): TransactionRecord[] {
  return Object.values(replicasOf(world, node)).flatMap(
    ({ machine }) => (machine.read(`transaction/${client}`) as TransactionRecord | null) ?? [],
  );
}

function isRecord([key]: readonly [string, unknown]): boolean {
  return key.startsWith('transaction/');
}

/** By group; none while the node is down. */
export function replicasOf(world: WorldView, node: number): Readonly<Record<string, Replica>> {
  const state = (world.nodes[node]?.state ?? null) as ReplicatedState | null;
  return (state?.groups ?? {}) as unknown as Readonly<Record<string, Replica>>;
}
