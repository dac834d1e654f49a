/** Once the faults have ended, snapshots complete. */
import { isSplit } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { CutOptions, CutState } from '../state.ts';
import { completedBy, recordingOf } from './snapshots.ts';

export const liveness: Invariant = {
  id: 'consistent-cut/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: false,
  deadlineMs: (cluster, world) => boundMs(cluster, world as World | undefined),
  title: 'after the last fault, markers advance until a new snapshot is complete',
  source: 'Chandy and Lamport, ACM TOCS 3(1), 1985, §3.2 (termination)',
  create: () => new Advance(),
};

/** Each round of resending brings at least the oldest parcel of a channel. */
const ROUNDS = 10;

/** How long no marker may advance. Markers can queue behind any number of payments. */
function boundMs(
  { options, network }: Pick<WorldView, 'options' | 'network'>,
  world?: World,
): number {
  const { snapshotMs, resendMs } = options as CutOptions;
  const { latencyUs = 0, regionLatencyUs } = world?.config.network ?? {};
  const oneWayUs = Math.max(latencyUs, ...(regionLatencyUs?.flat() ?? []));
  const roundMs = resendMs + (2 * (oneWayUs + (world?.config.disk.syncUs ?? 0))) / 1000;
  return 2 * snapshotMs + ROUNDS * roundMs * (network?.lossFactor ?? 1);
}

/** O(nodes + unacknowledged parcels) after an event. */
class Advance implements Monitor {
  /** Whether every node has completed a snapshot that began after the last fault. */
  judged = false;
  private lastFaultAt = -1;
  /** The number of the latest snapshot that had begun by the last fault. */
  private begun = 0;
  private advancedAt = 0;
  /** By node: its last `markOf`. */
  private marks: string[] = [];

  afterEvent(world: World, node: number): Finding | null {
    const isUp = world.nodes.every(({ status }) => status === 'up');
    const isFaulty = world.faultsPending > 0 || !isUp || isSplit(world);
    if (isFaulty || world.lastFaultAt !== this.lastFaultAt) {
      this.restart(world);
      return null;
    }
    if (this.judged) return null;
    const mark = markOf(world, node);
    if (mark !== this.marks[node]) this.advancedAt = world.now;
    this.marks[node] = mark;
    this.judged = world.nodes.every(({ index }) => completedBy(world, index) > this.begun);
    if (this.judged || world.now <= this.advancedAt + 1000 * boundMs(world, world)) return null;
    this.judged = true;
    return stalled(world);
  }

  fork(): Advance {
    const copy = new Advance();
    copy.judged = this.judged;
    copy.lastFaultAt = this.lastFaultAt;
    copy.begun = this.begun;
    copy.advancedAt = this.advancedAt;
    copy.marks = [...this.marks];
    return copy;
  }

  private restart(world: WorldView): void {
    this.judged = false;
    this.lastFaultAt = world.lastFaultAt;
    this.advancedAt = world.now;
    this.begun = Math.max(
      ...world.nodes.map(({ index }) => recordingOf(world, index)?.number ?? 0),
    );
  }
}

/** Changes when the node's snapshot does, or when a marker for it moves up in its channel. */
function markOf({ nodes }: WorldView, node: number): string {
  const { id = '', state } = nodes[node] ?? {};
  const { links, recording } = state as CutState;
  const positions = nodes.map((sender) => {
    const { outgoing = [], acknowledged = 0 } = (sender.state as CutState).links[id] ?? {};
    const last = outgoing.findLastIndex(({ kind }) => kind === 'marker');
    const received = links[sender.id]?.received ?? 0;
    return last >= 0 && acknowledged + last >= received ? received : '';
  });
  return `${recording?.number} ${recording?.open.length} ${positions.join()}`;
}

function stalled(world: WorldView): Finding {
  return {
    message: 'no marker advances and no snapshot completes, although the faults have ended',
    facts: world.nodes.map(({ id, index }) => {
      const { number = 0, open = [] } = recordingOf(world, index) ?? {};
      const does = open.length === 0 ? 'has completed' : `waits for ${open.join(' ')} in`;
      return { text: `${id} ${does} snapshot ${number}`, node: id };
    }),
  };
}
