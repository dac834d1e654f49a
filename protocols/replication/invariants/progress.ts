/** After the faults, a primary commits its log, and every running backup applies it. */
import { noStall, type Wait } from '../../../invariants/index.ts';
import type { Invariant, NodeId, WorldView } from '../../../sim/engine/index.ts';
import type { ReplicationOptions } from '../options.ts';
import type { ReplicationState } from '../state.ts';
import { disksPromised } from './cluster.ts';

export const progress: Invariant = noStall<ReplicationOptions>(
  {
    id: 'replication/progress',
    title: 'without faults, a primary commits its log, and every running backup applies it',
    source: 'Liskov and Cowling 2012, §4.2 and §8.1',
  },
  {
    attemptMs: ({ failoverMaxMs, applyMs }) => Math.max(failoverMaxMs, applyMs),
    attempts: 30,
    isServed,
    waits,
    judgesIdleCluster: true,
  },
);

/** Enough nodes must run for a write, and for a view that overlaps with every write. */
function isServed(world: WorldView): boolean {
  const { nodes } = world;
  if (nodes.some(({ status }) => status === 'paused')) return false;
  const running = nodes.filter(({ status }) => status === 'up').length;
  const disks = disksPromised(world);
  const overlaps = disks === 1 || running + disks > nodes.length;
  return 2 * running > nodes.length && running >= disks && overlaps;
}

interface Running {
  readonly node: NodeId;
  readonly state: ReplicationState;
}

function waits({ nodes }: WorldView): Wait[] {
  const running = nodes.flatMap(({ id, state }): Running[] =>
    state === null ? [] : [{ node: id, state: state as ReplicationState }],
  );
  const epoch = Math.max(...running.map(({ state }) => state.epoch));
  const primary = running.find(({ state }) => state.role === 'primary' && state.epoch === epoch);
  const backups = running.filter((one) => one !== primary);
  const matchOf = ({ node }: Running): number => primary?.state.progress[node]?.match ?? 0;
  const committed = primary?.state.committed ?? 0;
  const lagging = backups
    .filter(({ state }) => state.applied < committed)
    .map((backup) => ({
      node: backup.node,
      subject: 'committed entries',
      step: `${Math.min(matchOf(backup), committed)} ${backup.state.applied}`,
    }));
  if (primary !== undefined && committed >= primary.state.log.lastIndex) return lagging;
  // A commit may have to wait while a backup copies a long log.
  const slowest = backups.length === 0 ? 0 : Math.min(...backups.map(matchOf));
  const { node } = running[0] as Running;
  return [
    { node, subject: 'a primary that commits', step: 0, left: -committed - slowest },
    ...lagging,
  ];
}
