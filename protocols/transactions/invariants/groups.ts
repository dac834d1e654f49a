/** What the invariants of commitment over groups read: rows and records that have changed. */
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

/** A replica of a group, as far as it matters here. */
interface Replica {
  readonly machine: Machine;
  readonly lastApplied: number;
}

/** O(groups) after an event, and O(keys) after one that changed what a replica has applied. */
export class Changes {
  /** By node and group: the content that was looked at last. */
  private readonly seen: Map<string, number>;

  constructor(seen: Map<string, number> = new Map()) {
    this.seen = seen;
  }

  /** The replicas of this node that have changed since it was last asked for. */
  of(world: WorldView, node: number): Changed[] {
    return Object.entries(replicasOf(world, node)).flatMap(([group, { machine, lastApplied }]) => {
      const place = `${node}/${group}`;
      if (this.seen.get(place) === machine.version) return [];
      this.seen.set(place, machine.version);
      const { values } = machine.snapshot();
      const isRecord = ([key]: readonly [string, unknown]) => key.startsWith('transaction/');
      return {
        group,
        lastApplied,
        rows: values.filter((value) => !isRecord(value)) as unknown as Changed['rows'],
        records: values.filter(isRecord) as unknown as Changed['records'],
      };
    });
  }

  fork(): Changes {
    return new Changes(new Map(this.seen));
  }
}

/** By group; none while the node is down. */
function replicasOf(world: WorldView, node: number): Readonly<Record<string, Replica>> {
  const state = (world.nodes[node]?.state ?? null) as ReplicatedState | null;
  return (state?.groups ?? {}) as unknown as Readonly<Record<string, Replica>>;
}
