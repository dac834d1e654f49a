/** Finds the changed rows and records, for the invariants of commit over replicated groups. */
import type { WorldView } from '../../../sim/engine/index.ts';
import type { Machine } from '../../common/index.ts';
import type { Row, TransactionRecord } from '../replicated/record.ts';
import type { ReplicatedState } from '../replicated/state.ts';

/** A replica that has changed. */
export interface Changed {
  readonly group: string;
  readonly lastApplied: number;
  readonly rows: readonly (readonly [key: string, row: Row])[];
  readonly records: readonly (readonly [key: string, record: TransactionRecord])[];
}

/** The fields of a group's replica that the invariants read. */
interface Replica {
  readonly machine: Machine;
  readonly lastApplied: number;
}

/** O(groups) after an event, and O(keys) after one that changed what a replica has applied. */
export class Changes {
  /** By group and node: the last observed version of the contents. */
  private readonly seen: Map<string, number[]>;

  constructor(seen: Map<string, number[]> = new Map()) {
    this.seen = seen;
  }

  /** This node's replicas that have changed since the last call. */
  of(world: WorldView, node: number): Changed[] {
    const changed: Changed[] = [];
    const replicas = replicasOf(world, node);
    for (const group of Object.keys(replicas)) {
      const { machine, lastApplied } = replicas[group] as Replica;
      const versions = this.seen.get(group) ?? world.nodes.map(() => -1);
      if (versions[node] === machine.version) continue;
      versions[node] = machine.version;
      this.seen.set(group, versions);
      // `filter` is slow on a frozen list.
      const all = [...machine.snapshot().values];
      const rows = all.filter((value) => !isRecord(value)) as unknown as Changed['rows'];
      const records = all.filter(isRecord) as unknown as Changed['records'];
      changed.push({ group, lastApplied, rows, records });
    }
    return changed;
  }

  fork(): Changes {
    return new Changes(
      new Map([...this.seen].map(([group, versions]) => [group, versions.slice()])),
    );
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
function replicasOf(world: WorldView, node: number): Readonly<Record<string, Replica>> {
  const state = (world.nodes[node]?.state ?? null) as ReplicatedState | null;
  return (state?.groups ?? {}) as unknown as Readonly<Record<string, Replica>>;
}
