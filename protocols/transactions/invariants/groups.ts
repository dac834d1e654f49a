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
  /** By group and node: the version of the content that was looked at last. */
  private readonly seen: Map<string, readonly number[]>;

  constructor(seen: Map<string, readonly number[]> = new Map()) {
    this.seen = seen;
  }

  /** The replicas of this node that have changed since it was last asked for. */
  of(world: WorldView, node: number): Changed[] {
    const changed: Changed[] = [];
    const replicas = replicasOf(world, node);
    for (const group of Object.keys(replicas)) {
      const { machine, lastApplied } = replicas[group] as Replica;
      const versions = this.seen.get(group) ?? [];
      if (versions[node] === machine.version) continue;
      const noted = versions.slice();
      noted[node] = machine.version;
      this.seen.set(group, noted);
      // `filter` is slow on a frozen list.
      const all = [...machine.snapshot().values];
      const rows = all.filter((value) => !isRecord(value)) as unknown as Changed['rows'];
      const records = all.filter(isRecord) as unknown as Changed['records'];
      changed.push({ group, lastApplied, rows, records });
    }
    return changed;
  }

  fork(): Changes {
    return new Changes(new Map(this.seen));
  }
}

function isRecord([key]: readonly [string, unknown]): boolean {
  return key.startsWith('transaction/');
}

/** By group; none while the node is down. */
function replicasOf(world: WorldView, node: number): Readonly<Record<string, Replica>> {
  const state = (world.nodes[node]?.state ?? null) as ReplicatedState | null;
  return (state?.groups ?? {}) as unknown as Readonly<Record<string, Replica>>;
}
